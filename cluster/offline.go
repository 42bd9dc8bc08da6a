package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/member/rpc"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// This file configures the tools of internal/offline, which work on the data folder of a node that does not run.

// Errors of Recover, ResetClock and Restore.
var (
	// ErrNotConfirmed: the words given do not confirm the plan as it is now. Nothing was changed.
	ErrNotConfirmed = offline.ErrNotConfirmed
	// ErrRecovering: a confirmed recovery was interrupted. Open refuses the folder until Recover has finished it.
	ErrRecovering = offline.ErrRecovering
	// ErrQuorumLives: the cluster is not lost, as far as this node can tell.
	ErrQuorumLives = offline.ErrQuorumLives
	// ErrBeforeAuthority means that the machine's clock shows a time at which the cluster's certificate authority had not begun.
	ErrBeforeAuthority = offline.ErrBeforeAuthority
	// ErrBackupAhead means that a backup's time lies ahead of the machine's clock, and nobody has said which of the two is right.
	ErrBackupAhead = offline.ErrBackupAhead
)

// Types whose documentation is with the package that defines them.
type (
	InitConfig    = offline.InitConfig
	InitResult    = offline.InitResult
	RestoreConfig = offline.RestoreConfig
	RestoreSource = offline.RestoreSource
	RestoreResult = offline.RestoreResult
	RecoverPlan   = offline.RecoverPlan
	RecoverMember = offline.RecoverMember
	Undecided     = offline.Undecided
	ClockPlan     = offline.ClockPlan
	Identity      = offline.Identity
)

// AuditKeyName names the key among the files of an audit log that was backed up.
const AuditKeyName = offline.AuditKeyName

// configureOffline fills in the defaults of cfg, and returns what the offline tools need of it.
func configureOffline(cfg Config) (*offline.Config, error) {
	if err := cfg.setDefaults(); err != nil {
		return nil, err
	}
	link, err := cfg.Profile.timing()
	if err != nil {
		return nil, err
	}
	alone, err := ProfileLAN.timing()
	if err != nil {
		return nil, err
	}
	// Nobody else votes: the election need not wait.
	alone.heartbeat, alone.election, alone.lease = 50*time.Millisecond, 50*time.Millisecond, 50*time.Millisecond
	return &offline.Config{
		DataDir: cfg.DataDir, NodeKeyFile: cfg.NodeKeyFile, ClusterKeyFile: cfg.ClusterKeyFile, Logger: cfg.Logger,
		Machine: cfg.describeMachine(), Moved: cfg.Moved, Dial: cfg.Dial, Heartbeat: link.heartbeat,
		ConfigureReplica: func(dir datadir.Layout, id *datadir.Identity, log *slog.Logger) replica.Config {
			return cfg.replicaConfig(dir, id, alone, log)
		},
	}, nil
}

// Init makes a new cluster of one node in an empty data folder, which Open then starts; see [offline.Init].
func Init(ctx context.Context, ic InitConfig) (InitResult, error) {
	cfg, err := configureOffline(Config{
		DataDir: ic.DataDir, NodeKeyFile: ic.NodeKeyFile, ClusterKeyFile: ic.ClusterKeyFile,
		Logger: ic.Logger, Now: ic.Now, segment: 256 << 10,
	})
	if err != nil {
		return InitResult{}, err
	}
	return offline.Init(ctx, cfg, ic)
}

// Restore makes a new cluster of one node with the state of a backup, in an empty data folder; see [offline.Restore].
func Restore(ctx context.Context, rc RestoreConfig, src RestoreSource) (RestoreResult, error) {
	cfg, err := configureOffline(Config{
		DataDir: rc.Init.DataDir, NodeKeyFile: rc.Init.NodeKeyFile, ClusterKeyFile: rc.Init.ClusterKeyFile,
		Logger: rc.Init.Logger, Now: rc.Init.Now, MaxClockJump: rc.MaxClockJump,
	})
	if err != nil {
		return RestoreResult{}, err
	}
	return offline.Restore(ctx, cfg, rc, src)
}

// ReadIdentity reads the identity folder of dir, and checks that its parts belong together; see [offline.ReadIdentity].
func ReadIdentity(dir string, node, cluster *seal.Key) (Identity, error) {
	return offline.ReadIdentity(dir, node, cluster)
}

// RecoverConfig says which stopped node is to carry a cluster on that has lost the
// majority of its voters for good.
type RecoverConfig struct {
	// Config is as for Open; ClusterListen is not used.
	Config Config
	// Reason goes into the audit log, and is required with Confirm.
	Reason string
	// Confirm must be the plan's Words; "" only makes the plan.
	Confirm string
	// Operator is a new administrator's key for whoever recovers. With it, all other keys and accounts wait until they are confirmed.
	Operator *watchlist.APIKey
}

// Recover makes a stopped node the only voter of its cluster; see [offline.Recover]. done is false when only the plan was made.
func Recover(ctx context.Context, rc RecoverConfig) (plan *RecoverPlan, done bool, err error) {
	cfg, err := configureOffline(rc.Config)
	if err != nil {
		return nil, false, err
	}
	return offline.Recover(ctx, cfg, rc.Reason, rc.Confirm, rc.Operator)
}

// ClockResetConfig says on which stopped node the cluster's time is set back.
type ClockResetConfig struct {
	// Config is as for Open.
	Config Config
	// Today is the date as a person knows it, as YYYY-MM-DD. With "" only the plan is made.
	Today string
	// Reason goes into the audit log, and is required with Today.
	Reason string
}

// ResetClock sets a cluster's time back to the clock of a stopped node's machine; see [offline.ResetClock]. If the cluster has other
// members, the node takes part for a moment, and a majority must run.
func ResetClock(ctx context.Context, rc ClockResetConfig) (plan *ClockPlan, err error) {
	cfg, err := configureOffline(rc.Config)
	if err != nil {
		return nil, err
	}
	return offline.ResetClock(ctx, cfg, rc.Today, rc.Reason, func(ctx context.Context) (*ClockPlan, error) {
		return resetWithMembers(ctx, rc.Config, cfg.Now)
	})
}

// resetWithMembers runs the node for as long as it takes to commit the reset like any other write, so no second history can arise.
func resetWithMembers(ctx context.Context, cfg Config, now func() time.Time) (plan *ClockPlan, err error) {
	n, err := Open(ctx, cfg, nil)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, n.Shutdown(ctx)) }()
	waiting, cancel := context.WithTimeout(ctx, time.Minute+n.electionWait())
	defer cancel()
	if err := rpc.Poll(waiting, n.stopping, func() bool { return n.Linearizable(waiting) == nil }); err != nil {
		return nil, fmt.Errorf("no majority of the voters answers: start the other nodes: %w", err)
	}
	if plan, err = offline.PlanClockReset(n.rep.Registry, n.id.Node, now()); err != nil || !plan.Leapt {
		return plan, err
	}
	for _, m := range n.directory.Others() {
		if p, err := n.askProgress(waiting, m.ID); err == nil && clock.Contradicts(now().UnixMilli(), p.Clock) {
			ahead := clock.FormatSpan(time.UnixMilli(p.Clock).Sub(now()))
			return nil, fmt.Errorf("the clock of %s is %s ahead of this machine's: set it right", m.Name, ahead)
		}
	}
	env := command.New(actorNode, command.ClockReset{To: now().UnixMilli()})
	// Propose says so if a member still runs an older release.
	_ = rpc.Poll(waiting, n.stopping, func() bool { return n.readable(&env) == nil })
	res, err := n.Propose(ctx, env)
	if err := offline.CheckResetResult(res, err); err != nil {
		return nil, err
	}
	return plan, n.WaitIndex(ctx, res.Index)
}
