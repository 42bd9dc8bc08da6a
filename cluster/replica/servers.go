package replica

import (
	"slices"

	"github.com/hashicorp/raft"

	"vigie/watchlist"
)

// Servers is raft's latest configuration.
func (r *Replica) Servers() []raft.Server {
	f := r.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return nil
	}
	return f.Configuration().Servers
}

// Voters returns the voters of raft's latest configuration.
func (r *Replica) Voters() (ids []watchlist.NodeID) {
	for _, s := range r.Servers() {
		if s.Suffrage == raft.Voter {
			ids = append(ids, watchlist.NodeID(s.ID))
		}
	}
	return ids
}

// HasOtherVoter reports whether raft's latest configuration has a voter besides this node.
func (r *Replica) HasOtherVoter() bool {
	return slices.ContainsFunc(r.Voters(), func(id watchlist.NodeID) bool { return id != r.cfg.Identity.Node })
}
