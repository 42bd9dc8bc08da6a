package registry

import "vigie/watchlist"

// NodePosts is what a node's audit checkpoints have told of the posts that it serves. It outlasts the node's membership, because a theft
// may be reported after a removal or a restore.
type NodePosts struct {
	Node watchlist.NodeID `cbor:"1,keyasint"`
	Name string           `cbor:"2,keyasint,omitempty"`
	// Post is the post in the node's configuration, or "".
	Post string `cbor:"3,keyasint,omitempty"`
	// Searches counts by month and post, for the last two months in which the node answered any.
	Searches []watchlist.Tally `cbor:"4,keyasint,omitempty"`
}

// NodePosts returns the record of one node, which is empty if nothing is known.
func (s *Store) NodePosts(id watchlist.NodeID) (NodePosts, error) {
	return PostsOfNodes.GetOr(s, id, NodePosts{Node: id})
}
