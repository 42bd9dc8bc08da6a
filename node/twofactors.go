package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (n *Node) openTwoFactors(ctx context.Context) error {
	n.runUntilStop(ctx, n.shareTwoFactorRoles)
	return nil
}

// shareTwoFactorRoles tries to tell the cluster this node's sign_in.both until it has, or ctx ends. That may take until the link is
// back, or every member is upgraded.
func (n *Node) shareTwoFactorRoles(ctx context.Context) {
	own := command.TwoFactorsPut{Node: n.Cluster.ID()}
	for _, role := range n.Config.SignIn.Both {
		own.Roles = append(own.Roles, watchlist.Role(role))
	}
	_ = wait.Retry(ctx, 100*time.Millisecond, 5*time.Second, func() error { return n.putTwoFactorRoles(ctx, own) })
}

// putTwoFactorRoles writes a node's demand, unless the cluster has it already.
func (n *Node) putTwoFactorRoles(ctx context.Context, own command.TwoFactorsPut) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	if err := n.Cluster.Linearizable(ctx); err != nil {
		return err
	}
	demands, err := n.Registry.TwoFactorDemands()
	var stored []watchlist.Role
	for _, demand := range demands {
		if demand.Node == own.Node {
			stored = demand.Roles
		}
	}
	if err != nil || slices.Equal(stored, own.Roles) {
		return err
	}
	result, err := n.Cluster.Propose(ctx, command.New(string(own.Node), own))
	if err == nil && result.Code != command.OK {
		return errors.New(string(result.Code))
	}
	return err
}
