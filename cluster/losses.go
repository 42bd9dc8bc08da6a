package cluster

import (
	"context"
	"fmt"

	"vigie/cluster/replica/repair"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Losses takes and lists what damage on this node's disk may have cost.
func (n *Node) Losses() *repair.Losses { return n.losses }

func newLosses(n *Node) *repair.Losses {
	return &repair.Losses{
		Log: n.log, Self: n.id.Node, Name: n.id.Name, Cases: n.rep.Registry.Cases, Now: n.Now,
		OpenCase: func(ctx context.Context, c watchlist.Case) error {
			r, err := n.Propose(ctx, command.New(string(n.id.Node), command.CaseOpen{Case: c}))
			if err == nil && r.Code != command.OK {
				return fmt.Errorf("the incident was refused: %s", r.Code)
			}
			return err
		},
	}
}
