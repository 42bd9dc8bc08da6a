// Package replicatest gives the tests of a node's parts a real replica without a node.
//
// Start returns the leader of a new cluster of one, in a temporary folder and without a network.
package replicatest
