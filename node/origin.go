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
	n.log.Warn("origin in the configuration is not the cluster's, which is used instead: correct the file",
		"file", n.Config.Path(), "country", string(own.Country), "authority", own.Authority)
	n.Config.Origin = config.Origin{Country: string(own.Country), Authority: own.Authority}
}
