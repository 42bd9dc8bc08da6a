package member

import (
	"context"
	"fmt"

	"vigie/cluster/replica"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Promote makes a nonvoter a voter: it counts for the quorum as soon as it holds
// nearly all of the log, which Status shows. For a voter it does nothing. The error
// wraps watchlist.ErrNotFound for an unknown node. There is no way back but Remove
// and a new join: raft could lose its majority by it.
func (s *Service) Promote(ctx context.Context, id watchlist.NodeID) error {
	for {
		if err := s.Linearizable(ctx); err != nil {
			return fmt.Errorf("promoting a node: %w", err)
		}
		m, err := s.Replica.Registry.Member(id)
		if err != nil {
			return fmt.Errorf("promoting a node: %w", err)
		}
		if m.Role == watchlist.NodeVoter {
			return nil
		}
		m.Role = watchlist.NodeVoter
		res, err := s.Propose(ctx, command.New(replica.NodeActor, command.MemberPut{Member: m}))
		if err != nil {
			return fmt.Errorf("promoting a node: %w", err)
		}
		if res.Code == command.NotFound { // removed meanwhile
			return fmt.Errorf("promoting a node: %w", watchlist.ErrNotFound)
		}
		if res.Code != command.OK {
			return fmt.Errorf("promoting a node: %s", res.Code)
		}
		// A new address that the node announced in the same moment comes with the role that
		// it had before: so the record is looked at again.
	}
}
