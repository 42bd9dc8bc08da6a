package offline

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RecoverConfig says which stopped node is to carry a cluster on that has lost the
// majority of its voters for good.
type RecoverConfig struct {
	// Config is as for cluster.Open; ClusterListen is not used.
	Config cluster.Config
	// Reason goes into the audit log, and is required with Confirm.
	Reason string
	// Confirm must be the plan's Words; "" only makes the plan.
	Confirm string
	// Operator is a new administrator's key for whoever recovers. With it, all other keys and accounts wait until they are confirmed.
	Operator *watchlist.APIKey
}

// ClockResetConfig says on which stopped node the cluster's time is set back.
type ClockResetConfig struct {
	// Config is as for cluster.Open.
	Config cluster.Config
	// Open starts the node with its services. It is called if the cluster has other members.
	Open func(context.Context, cluster.Config) (*cluster.Node, error)
	// Today is the date as a person knows it, as YYYY-MM-DD. With "" only the plan is made.
	Today string
	// Reason goes into the audit log, and is required with Today.
	Reason string
}

// ResetClock sets a cluster's time back to the clock of a stopped node's machine. If the cluster has other
// members, the node takes part for a moment, and a majority must run.
func ResetClock(ctx context.Context, rc ClockResetConfig) (plan *ClockPlan, err error) {
	cfg := rc.Config // rc.Open fills in the defaults for itself.
	if err := cfg.SetDefaults(); err != nil {
		return nil, err
	}
	return resetClock(ctx, &cfg, rc.Today, rc.Reason, func(ctx context.Context) (*ClockPlan, error) {
		return resetWithMembers(ctx, &rc, cfg.Now)
	})
}

// resetWithMembers runs the node for as long as it takes to commit the reset like any other write, so no second history can arise.
func resetWithMembers(ctx context.Context, rc *ClockResetConfig, now func() time.Time) (plan *ClockPlan, err error) {
	n, err := rc.Open(ctx, rc.Config)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, n.Shutdown(ctx)) }()
	waiting, cancel := context.WithTimeout(ctx, time.Minute+n.ElectionWait())
	defer cancel()
	if err := transport.Poll(waiting, nil, func() bool { return n.Linearizable(waiting) == nil }); err != nil {
		return nil, fmt.Errorf("no majority of the voters answers: start the other nodes: %w", err)
	}
	if plan, err = planClockReset(n.Replica.Registry, n.Identity.Node, now()); err != nil || !plan.Leapt {
		return plan, err
	}
	for _, m := range n.Directory.Others() {
		if p, err := n.AskPeer(waiting, m.ID); err == nil && clock.Contradicts(now().UnixMilli(), p.Clock) {
			ahead := clock.FormatSpan(time.UnixMilli(p.Clock).Sub(now()))
			return nil, fmt.Errorf("the clock of %s is %s ahead of this machine's: set it right", m.Name, ahead)
		}
	}
	env := command.New(replica.NodeActor, command.ClockReset{To: now().UnixMilli()})
	// Propose says so if a member still runs an older release.
	_ = transport.Poll(waiting, nil, func() bool { return n.CheckLevel(&env) == nil })
	res, err := n.Propose(ctx, env)
	if err := checkResetResult(res, err); err != nil {
		return nil, err
	}
	return plan, n.WaitIndex(ctx, res.Index)
}
