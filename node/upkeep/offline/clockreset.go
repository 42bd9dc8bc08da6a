package offline

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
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

// resetClock sets a cluster's time back to the clock of a stopped node's machine. today and reason are those of ClockResetConfig.
// If the cluster has other members, withMembers must commit the reset; the data folder is not locked meanwhile. ResetClock may be
// interrupted and called again. After datadir.ErrInUse, clock.ErrOtherDate and ErrBeforeAuthority, nothing has changed.
func resetClock(
	ctx context.Context, cfg *cluster.Config, today, reason string, withMembers func(context.Context) (*ClockPlan, error),
) (plan *ClockPlan, err error) {
	err = useStopped(cfg, func(dir datadir.Layout, id *datadir.Identity) (err error) {
		if cfg.Now().Before(id.Authorities().Current.NotBefore) {
			return ErrBeforeAuthority
		}
		if plan, err = readClockPlan(dir, id, cfg.Now()); err != nil || today == "" {
			return err
		}
		if reason == "" {
			return errors.New("the reset has no reason for the audit log")
		}
		if err := errors.Join(checkToday(today, cfg.Now()), disk.MakeRoom(cfg.DataDir)); err != nil {
			return err
		}
		// The reset removes the stamps that the plan is read from, so the plan is recorded first.
		if err := plan.audit(ctx, dir, cfg, id, reason, "begun"); err != nil {
			return err
		}
		if err := renewFutureCertificate(dir, id, cfg.Now()); err != nil || len(plan.Members) > 0 {
			return err
		}
		plan, err = resetAlone(ctx, dir, cfg, id)
		return err
	})
	if err == nil && today != "" && len(plan.Members) > 0 {
		plan, err = withMembers(ctx)
	}
	if err != nil || today == "" {
		return plan, err
	}
	return plan, useStopped(cfg, func(dir datadir.Layout, id *datadir.Identity) error {
		if err := clock.ResetFiles(dir, cfg.DescribeMachine(), plan.Leapt); err != nil {
			return err
		}
		return plan.audit(ctx, dir, cfg, id, reason, "done")
	})
}

// checkToday compares a typed date with the machine's, in UTC and in its time zone.
func checkToday(today string, now time.Time) error {
	if now.Year() < firstYear || today != now.UTC().Format(time.DateOnly) && today != now.Local().Format(time.DateOnly) {
		return clock.ErrOtherDate
	}
	return nil
}

// useStopped calls use while it holds the lock of a stopped node's data folder.
func useStopped(cfg *cluster.Config, use func(datadir.Layout, *datadir.Identity) error) (err error) {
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
		return errors.Join(datadir.ErrRecovering, err)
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
func resetAlone(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (plan *ClockPlan, err error) {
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
	reader, err := rep.Registry.Level()
	if err == nil && reader < command.OldestLevel {
		err = checkResetResult(p.Apply(ctx, command.New(replica.NodeActor, command.LevelPut{Version: command.OldestLevel}), nil))
	}
	if err != nil {
		return nil, err
	}
	return plan, checkResetResult(p.Apply(ctx, command.New(replica.NodeActor, command.ClockReset{To: cfg.Now().UnixMilli()}), nil))
}

// checkResetResult turns the outcome of a reset's command into an error for the operator, or nil.
func checkResetResult(res command.Result, err error) error {
	switch {
	case err != nil || res.Code == command.OK:
		return err
	case res.Code == command.Conflict:
		return errors.New("the leader's clock is ahead of this machine's: set it right")
	}
	return fmt.Errorf("the reset was refused: %s", res.Code)
}
