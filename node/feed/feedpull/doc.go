// Package feedpull fetches the feeds of partners and puts them into the log, from the
// network (Puller) or from a courier's file (Import).
//
// One node of the cluster pulls: the leader. For each partner that is to be followed,
// one goroutine asks for the newest checkpoint (the partner answers when there is
// news), then for what is missing: revocations before all else when it is much, frames
// of leaves, or the state by bucket for a new or long-absent feed and for repair.
//
// Nothing that a partner sends is trusted. Each part is tried on this node's state
// (cluster/received) before it is proposed, and judged again by every node when it is
// applied. What is refused puts the feed in quarantine for the reason: its list goes on
// being served as it was verified last, and the puller tries again, more and more
// rarely, until something is accepted.
//
// A partner holds one goroutine, one connection and at most two parts of 17 MiB in
// memory, and may fill the log at a bounded rate.
package feedpull
