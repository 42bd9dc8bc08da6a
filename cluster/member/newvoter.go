package member

import (
	"context"
	"net/http"

	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// A node that was away while another became a voter learns of that from a leader alone. When the
// new voter has the longest log and needs that node's vote, there would never be one.

// serveMembers gives this node's member list, with or without a leader.
func (s *Service) serveMembers(w http.ResponseWriter, _ *http.Request) {
	list, err := s.Directory.Members()
	transport.Reply(w, list, err)
}

// learnMembers takes a member's list over if that is newer. One of a release that does not know
// the question tells nothing.
func (s *Service) learnMembers(ctx context.Context, from watchlist.NodeID) {
	ctx, cancel := context.WithTimeout(ctx, s.AskTimeout)
	defer cancel()
	var got datadir.Roster
	if transport.Post(ctx, s.Net.Client(), from, pathMembers, struct{}{}, &got) == nil {
		s.Directory.Adopt(got)
	}
}
