// Package replica runs raft over a node's registry, log and snapshots. It opens no connections itself.
//
// Call Open, after which the registry and the indexes can answer. Then call Start with a transport: the
// result of NewTransport on a network, or raft's in-memory transport for a node that runs alone. The leader
// writes through a Proposer. Call Stop at the end.
//
// LogStore, SnapshotStore and Transport wrap their counterparts in hashicorp/raft v1.8.0, to work around
// its faults with installed snapshots and failing disks.
package replica
