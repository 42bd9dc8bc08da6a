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

// configure fills in the defaults of cfg, and returns what the tools need of it.
func configure(cfg cluster.Config) (*Config, error) {
	if err := cfg.SetDefaults(); err != nil {
		return nil, err
	}
	return &Config{
		DataDir: cfg.DataDir, NodeKeyFile: cfg.NodeKeyFile, ClusterKeyFile: cfg.ClusterKeyFile, Logger: cfg.Logger,
		Machine: cfg.DescribeMachine(), Moved: cfg.Moved, Dial: cfg.Dial, Heartbeat: cfg.Profile.Heartbeat(),
		ConfigureReplica: cfg.ConfigureLoneReplica,
	}, nil
}

// Init makes a new cluster of one node in an empty data folder, which node.Open then starts.
func Init(ctx context.Context, ic InitConfig) (InitResult, error) {
	cfg, err := configure(cluster.Config{
		DataDir: ic.DataDir, NodeKeyFile: ic.NodeKeyFile, ClusterKeyFile: ic.ClusterKeyFile,
		Logger: ic.Logger, Now: ic.Now, SegmentSize: 256 << 10,
	})
	if err != nil {
		return InitResult{}, err
	}
	return makeCluster(ctx, cfg, ic)
}

// Restore makes a new cluster of one node with the state of a backup, in an empty data folder.
func Restore(ctx context.Context, rc RestoreConfig, src RestoreSource) (RestoreResult, error) {
	cfg, err := configure(cluster.Config{
		DataDir: rc.Init.DataDir, NodeKeyFile: rc.Init.NodeKeyFile, ClusterKeyFile: rc.Init.ClusterKeyFile,
		Logger: rc.Init.Logger, Now: rc.Init.Now, MaxClockJump: rc.MaxClockJump,
	})
	if err != nil {
		return RestoreResult{}, err
	}
	return restoreCluster(ctx, cfg, rc, src)
}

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

// Recover makes a stopped node the only voter of its cluster. done is false when only the plan was made.
func Recover(ctx context.Context, rc RecoverConfig) (plan *RecoverPlan, done bool, err error) {
	cfg, err := configure(rc.Config)
	if err != nil {
		return nil, false, err
	}
	return recoverCluster(ctx, cfg, rc.Reason, rc.Confirm, rc.Operator)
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
	cfg, err := configure(rc.Config)
	if err != nil {
		return nil, err
	}
	return resetClock(ctx, cfg, rc.Today, rc.Reason, func(ctx context.Context) (*ClockPlan, error) {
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
