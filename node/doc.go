// Package node is what a node does: it reads the configuration, opens the cluster, and starts the services on top of it.
//
// Call New and Start, use the services in the fields of the Node, and end with Stop. Each folder below is one subject of the manual.
package node
