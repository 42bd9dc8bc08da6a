package cluster

import (
	"context"
	"fmt"

	"vigie/cluster/registry"
	"vigie/cluster/replica/repair"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func newLosses(n *Node) *repair.Losses {
	return &repair.Losses{
		Log: n.Log, Self: n.Identity.Node, Name: n.Identity.Name, Now: n.Now,
		Cases: func() ([]watchlist.Case, error) { return registry.Cases.List(n.Replica.Registry) },
		OpenCase: func(ctx context.Context, c watchlist.Case) error {
			r, err := n.Propose(ctx, command.New(string(n.Identity.Node), command.CaseOpen{Case: c}))
			if err == nil && r.Code != command.OK {
				return fmt.Errorf("the incident was refused: %s", r.Code)
			}
			return err
		},
	}
}
