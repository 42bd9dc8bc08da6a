package node

import (
	"vigie/node/config"
)

// adoptOrigin makes the cluster's owner this node's, whatever the configuration says. The owner never changes, and a
// mistyped one must not keep a voter from starting.
func (n *Node) adoptOrigin() {
	own := n.Cluster.Origin()
	if n.Config.Origin.Owner() == own {
		return
	}
	n.Log.Warn("origin in the configuration is not the cluster's, which is used instead: correct the file",
		"file", n.Config.Path(), "country", string(own.Country), "authority", own.Authority)
	n.Config.Origin = config.Origin{Country: string(own.Country), Authority: own.Authority}
}

// NamePost returns the post that is recorded for officers who have none of their own: the configured post, or else the
// name by which the home cluster knows this edge post. Whoever gets an alert must know where to go.
func (n *Node) NamePost() string {
	home := n.Cluster.Replica.FSM.Home()
	if n.Config.Node.Post != "" || home == nil {
		return n.Config.Node.Post
	}
	return home.Post
}

// DeriveReceiptKeys returns the keys that mark receipts and tickets, the newest first. All nodes of the cluster have them, and nobody else.
func (n *Node) DeriveReceiptKeys() ([][]byte, error) { return n.Rotation.DeriveKeys("vigie/receipt/1") }
