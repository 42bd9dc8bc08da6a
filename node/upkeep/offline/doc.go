// Package offline works on the data folder of a node that does not run.
//
// Init and Restore fill an empty folder. Recover carries a cluster on after the loss of its quorum, ResetClock sets the cluster's time
// back, and ReadIdentity checks the identity folder. Where a tool needs raft, raft
// runs with this node alone and without a network.
package offline
