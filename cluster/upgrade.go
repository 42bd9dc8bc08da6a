package cluster

import (
	"context"
	"errors"
	"fmt"

	"vigie/cluster/replica"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// CheckLevel refuses a command that some member may not be able to read yet: it would
// stop that member. Below command.OldestLevel that is nearly every command.
func (n *Node) CheckLevel(env *command.Envelope) error {
	if env.MinLevel <= 1 {
		return nil
	}
	inForce, err := n.Replica.Registry.Level()
	if err != nil {
		return fmt.Errorf("reading the feature level in force: %w", err)
	}
	if env.MinLevel > inForce {
		return fmt.Errorf("the command needs reader %d, in force is %d: %w", env.MinLevel, inForce, watchlist.ErrUpgrading)
	}
	return nil
}

// hasOldestLevel reports whether the cluster has reached command.OldestLevel. Until then it takes no writes, and this node works as
// one that is cut off. The feature level never falls, so true is cached.
func (n *Node) hasOldestLevel() bool {
	if !n.reachedOldest.Load() {
		inForce, err := n.Replica.Registry.Level()
		if err != nil || inForce < command.OldestLevel {
			return false
		}
		n.reachedOldest.Store(true)
	}
	return true
}

// ensureReadable is CheckLevel, by the leader's feature level and not by that of a node that lags. A sole member which was just upgraded
// raises the level at once, since it has nobody to wait for.
func (n *Node) ensureReadable(ctx context.Context, env *command.Envelope) error {
	if refusal := n.CheckLevel(env); !errors.Is(refusal, watchlist.ErrUpgrading) {
		return refusal
	}
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	if n.Leads() && len(n.Directory.Others()) == 0 {
		if err := n.raiseLevel(ctx); err != nil {
			return err
		}
	}
	return n.CheckLevel(env)
}

// raiseLevel allows newer commands once every member says now that it can read them.
// A member that is away holds it up until it answers or is removed. Only the leader
// calls it.
func (n *Node) raiseLevel(ctx context.Context) error {
	inForce, err := n.Replica.Registry.Level()
	if err != nil {
		return fmt.Errorf("reading the feature level in force: %w", err)
	}
	roster, err := n.Directory.Members()
	if err != nil {
		return err
	}
	all := command.Level
	for _, m := range roster.Members {
		if m.ID == n.Identity.Node {
			continue
		}
		p := n.progress.get(m.ID)
		if !p.ok {
			return nil
		}
		all = min(all, max(1, p.Level))
	}
	if all <= inForce {
		return nil
	}
	res, err := n.Proposer.Apply(ctx, command.New(replica.NodeActor, command.LevelPut{Version: all}), nil)
	if err != nil {
		return err
	}
	if res.Code == command.OK {
		n.Log.Info("every node runs the new release: what it brings is allowed from now on", "event", "upgraded", "reader", all)
	}
	return nil
}
