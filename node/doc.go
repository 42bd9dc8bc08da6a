// Package node is what a node does: it opens the cluster, and starts the services on top of it.
//
// Call Open, use the services in the fields of the Node, and end with Cluster.Shutdown. Each folder below is one subject of the manual.
package node
