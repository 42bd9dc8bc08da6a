package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/disk"
	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/nodetime"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/internal/wallclock"
	"vigie/watchlist/command"
)

var (
	// ErrBeforeAuthority means that the machine's clock shows a time at which the cluster's certificate authority had not begun.
	ErrBeforeAuthority = errors.New("this machine's clock shows a time before the cluster's certificate authority was made")
	// ErrBackupAhead means that a backup's time lies ahead of the machine's clock, and nobody has said which of the two is right.
	ErrBackupAhead = errors.New("the backup's time lies ahead of this machine's clock")
)

// firstYear is the year of the first release. A clock that shows an earlier one is wrong, whatever anybody types.
const firstYear = 2026

// ClockResetConfig says on which stopped node the cluster's time is set back.
type ClockResetConfig struct {
	// Config is as for Open.
	Config Config
	// Today is the date as a person knows it, as YYYY-MM-DD. With "" only the plan is made.
	Today string
	// Reason goes into the audit log, and is required with Today.
	Reason string
}

// ResetClock sets a cluster's time back to the clock of a stopped node's machine. If the cluster has other members, the node takes
// part for a moment, and a majority must run. It may be interrupted and called again. Errors to expect are ErrInUse, ErrOtherDate and
// ErrBeforeAuthority, after which nothing has changed.
func ResetClock(ctx context.Context, rc ClockResetConfig) (plan *ClockPlan, err error) {
	cfg := rc.Config
	if err := cfg.setDefaults(); err != nil {
		return nil, err
	}
	err = useStopped(&cfg, func(dir datadir.Layout, id *datadir.Identity) (err error) {
		if cfg.Now().Before(id.Authorities().Current.NotBefore) {
			return ErrBeforeAuthority
		}
		if plan, err = readClockPlan(dir, id, cfg.Now()); err != nil || rc.Today == "" {
			return err
		}
		if rc.Reason == "" {
			return errors.New("the reset has no reason for the audit log")
		}
		if err := errors.Join(checkToday(rc.Today, cfg.Now()), disk.MakeRoom(cfg.DataDir)); err != nil {
			return err
		}
		// The reset removes the stamps that the plan is read from, so the plan is recorded first.
		if err := plan.audit(ctx, dir, &cfg, id, rc.Reason, "begun"); err != nil {
			return err
		}
		if err := renewFutureCertificate(dir, id, cfg.Now()); err != nil || len(plan.Members) > 0 {
			return err
		}
		plan, err = resetAlone(ctx, dir, &cfg, id)
		return err
	})
	if err == nil && rc.Today != "" && len(plan.Members) > 0 {
		plan, err = resetWithMembers(ctx, rc.Config, cfg.Now)
	}
	if err != nil || rc.Today == "" {
		return plan, err
	}
	return plan, useStopped(&cfg, func(dir datadir.Layout, id *datadir.Identity) error {
		if err := nodetime.ResetFiles(dir, cfg.describeMachine(), plan.Leapt); err != nil {
			return err
		}
		return plan.audit(ctx, dir, &cfg, id, rc.Reason, "done")
	})
}

// checkToday compares a typed date with the machine's, in UTC and in its time zone.
func checkToday(today string, now time.Time) error {
	if now.Year() < firstYear || today != now.UTC().Format(time.DateOnly) && today != now.Local().Format(time.DateOnly) {
		return ErrOtherDate
	}
	return nil
}

// useStopped calls use while it holds the lock of a stopped node's data folder.
func useStopped(cfg *Config, use func(datadir.Layout, *datadir.Identity) error) (err error) {
	dir := datadir.Layout(cfg.DataDir)
	if _, err := datadir.LoadNodeRecord(dir); err != nil {
		return err
	}
	release, err := datadir.Lock(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	if r, err := begunRecovery(dir); err != nil || r != nil {
		return errors.Join(ErrRecovering, err)
	}
	id, err := datadir.LoadIdentity(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile)
	if err != nil {
		return err
	}
	return use(dir, id)
}

// renewFutureCertificate replaces a node certificate that an older release has dated in the false future.
func renewFutureCertificate(dir datadir.Layout, id *datadir.Identity, now time.Time) error {
	id.Mu.Lock()
	defer id.Mu.Unlock()
	if !id.Cert.NotBefore.After(now) {
		return nil
	}
	return id.Certify(dir, id.Key, id.Authorities().Issuer(id.Cert), now)
}

// resetAlone sets back the time of a cluster that has no other member.
func resetAlone(ctx context.Context, dir datadir.Layout, cfg *Config, id *datadir.Identity) (plan *ClockPlan, err error) {
	rep, p, err := aloneReplica(ctx, dir, cfg, id, nil)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rep.Stop()) }()
	if err := rep.Await(ctx, rep.Raft.Barrier(0)); err != nil {
		return nil, fmt.Errorf("committing what the log holds: %w", err)
	}
	if plan, err = planClockReset(rep.Registry, id.Node, cfg.Now()); err != nil || !plan.Leapt {
		return plan, err
	}
	reader, err := rep.Registry.Reader()
	if err == nil && reader < command.ClockResetReader {
		err = checkResetResult(p.Apply(ctx, command.New(actorNode, command.ReaderPut{Version: command.ClockResetReader}), nil))
	}
	if err != nil {
		return nil, err
	}
	return plan, checkResetResult(p.Apply(ctx, command.New(actorNode, command.ClockReset{To: cfg.Now().UnixMilli()}), nil))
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
	if plan, err = planClockReset(n.rep.Registry, n.id.Node, now()); err != nil || !plan.Leapt {
		return plan, err
	}
	for _, m := range n.directory.Others() {
		if p, err := n.askProgress(waiting, m.ID); err == nil && wallclock.Contradicts(now().UnixMilli(), p.Clock) {
			ahead := nodetime.FormatSpan(time.UnixMilli(p.Clock).Sub(now()))
			return nil, fmt.Errorf("the clock of %s is %s ahead of this machine's: set it right", m.Name, ahead)
		}
	}
	env := command.New(actorNode, command.ClockReset{To: now().UnixMilli()})
	_ = rpc.Poll(waiting, n.stopping, func() bool { return n.readable(&env) == nil }) // Propose says so if a member still runs an older release.
	res, err := n.Propose(ctx, env)
	if err := checkResetResult(res, err); err != nil {
		return nil, err
	}
	return plan, n.WaitIndex(ctx, res.Index)
}

func checkResetResult(res command.Result, err error) error {
	switch {
	case err != nil || res.Code == command.OK:
		return err
	case res.Code == command.Conflict:
		return errors.New("the leader's clock is ahead of this machine's: set it right")
	}
	return fmt.Errorf("the reset was refused: %s", res.Code)
}
