package cluster

import (
	"context"
	"net/http"
	"slices"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// A node that was away while another became a voter learns of that from a leader alone. When the
// new voter has the longest log and needs that node's vote, there would never be one.

// anyCandidate gives the header under which raft is shown a request for a vote. Raft (v1.8.0)
// refuses a candidate that is no voter by its own configuration, which may be the older one; by the
// algorithm only the logs are compared (Ongaro 2014, §4.1). It reads the id for that check alone, and
// votes for the address. Removed nodes don't get this far, nor do candidates while a leader is heard.
func (t *raftTransport) anyCandidate(h raft.RPCHeader) raft.RPCHeader {
	rep := t.rep.Load()
	if rep == nil {
		return h
	}
	f := rep.raft.GetConfiguration()
	if f.Error() != nil {
		return h
	}
	servers := f.Configuration().Servers
	if at := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter }); at >= 0 {
		h.ID = []byte(servers[at].ID)
	}
	return h
}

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
