package cluster

import (
	"context"
	"net/http"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// A node that was away while another became a voter learns of that from a leader alone. When the
// new voter has the longest log and needs that node's vote, there would never be one.

// serveMembers gives this node's member list, with or without a leader.
func (n *Node) serveMembers(w http.ResponseWriter, _ *http.Request) {
	list, err := n.book.members()
	rpc.Reply(w, list, err)
}

// learnMembers takes a member's list over if that is newer. One of a release that does not know
// the question tells nothing.
func (n *Node) learnMembers(ctx context.Context, from watchlist.NodeID) {
	ctx, cancel := context.WithTimeout(ctx, n.askTimeout())
	defer cancel()
	var got roster
	if n.post(ctx, from, pathMembers, struct{}{}, &got) == nil {
		n.book.adopt(got)
	}
}
