// Package upstream follows what a cluster receives from outside: the lists of partner countries and, at an edge
// post, the list of its home.
//
// Fill in a Service, call Init and Register, and keep Run going. PartnerAges and AdjustStamp tell how old the
// received lists are, even under a wrong clock. Photo fetches a photo from a member, the owning partner or the
// home. TellHome sends an edge post's findings back.
//
// The code in inventory.go, photokeeper.go and photostore.go keeps small copies of the listed photos at an edge post, so that faces can be
// compared without a link.
//
// Call PhotoKeeper.Update again and again: it fetches what the list has gained and erases what it has lost. The copies are a cache. They
// are in no backup, and one that is lost or damaged is fetched again.
//
// The code in pull*.go fetches the feeds of partners and puts them into the log, from the network (Puller) or from a courier's file
// (Import).
//
// One node of the cluster pulls: the leader. For each partner that is to be followed, one goroutine asks for the newest checkpoint (the
// partner answers when there is news), then for what is missing: revocations before all else when it is much, frames of leaves, or the
// state by bucket for a new or long-absent feed and for repair.
//
// Nothing that a partner sends is trusted. Each part is tried on this node's state (cluster/received) before it is proposed, and judged
// again by every node when it is applied. What is refused puts the feed in quarantine for the reason: its list goes on being served as it
// was verified last, and the puller tries again, more and more rarely, until something is accepted.
//
// A partner holds one goroutine, one connection and at most two parts of 17 MiB in memory, and may fill the log at a bounded rate.
package upstream
