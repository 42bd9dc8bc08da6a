package repair

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/store/disk"
)

// askRemake requests a rebuild unless the node would not come back at once: it needs a leader, to
// know how much of its log counts, and room for a second registry.
func (s *Scrubber) askRemake(ctx context.Context) error {
	if s.Dir.Quarantined(s.Dir.Registry()) {
		return errors.New("an earlier damaged registry could not be deleted")
	}
	info, err := os.Stat(s.Dir.Registry())
	if err != nil {
		return fmt.Errorf("looking at the registry: %w", err)
	}
	if free, err := s.Disk.Free(); err != nil || free < info.Size()+s.Disk.Limits().Low {
		return errors.Join(errors.New("there is no room for a second registry"), err)
	}
	if !s.Replica.HasOtherVoter() {
		if err := errors.Join(s.Replica.Log.Verify(ctx), s.Replica.VerifySnapshot(ctx)); err != nil {
			return err
		}
	}
	if err := s.Linearizable(ctx); err != nil {
		return err
	}
	s.Quarantine.requestRebuild()
	return nil
}

// AwaitRegistry ends a start that makes the registry anew. That begins at the last snapshot,
// where withdrawn entries are in force and closed accounts open: nobody is answered before it
// holds all that is committed.
func (s *Scrubber) AwaitRegistry(ctx context.Context) error {
	if !s.Dir.Quarantined(s.Dir.Registry()) {
		s.awaitOwnLog(ctx)
		return nil
	}
	begin := time.Now()
	for told := begin; ; {
		err := s.Linearizable(ctx)
		if err == nil {
			break
		}
		if time.Since(told) > 10*time.Second {
			told = time.Now()
			s.Log.Error("the registry is being made anew; nobody is answered until a leader has confirmed it",
				"event", "repair_waits", "index", s.Replica.FSM.Applied(), "error", err)
		}
		if !transport.Pause(ctx, s.Heartbeat/4) {
			return fmt.Errorf("making the registry anew: %w", errors.Join(ctx.Err(), err))
		}
	}
	if err := s.Dir.DropQuarantined(s.Dir.Registry()); err != nil {
		s.Log.Warn("the damaged registry could not be deleted", "error", err)
	}
	s.Quarantine.reportRepair("the registry was made anew", partRegistry, s.Replica.FSM.Applied(), begin)
	return nil
}

// awaitOwnLog lets the only voter apply the commands that its registry lacks before it answers, as when bbolt has fallen back to the
// transaction before a damaged one. If it can't, as on a full disk, it answers from the earlier state, under that state's stamp.
func (s *Scrubber) awaitOwnLog(ctx context.Context) {
	last, err := s.Replica.LastCommand(s.Replica.Raft.LastIndex())
	if err != nil || s.Replica.HasOtherVoter() || last <= s.Replica.FSM.Applied() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 10*s.Heartbeat)
	defer cancel()
	if err := s.Replica.FSM.WaitApplied(ctx, last); err != nil {
		s.Log.Warn("the last changes in the raft log are not applied yet", "index", last, "error", err)
	}
}

// scrubLog reads the raft log back, and has a snapshot take the place of a damaged one. That is
// made from the registry, which is checked while it is written.
func (s *Scrubber) scrubLog(ctx context.Context) error {
	err := s.Replica.Log.Verify(ctx) // it tells the monitor itself
	if errors.Is(err, disk.ErrCorrupt) {
		begin := time.Now()
		if err = s.snapshotAnew(ctx); err == nil {
			err = s.CompactLog(ctx, math.MaxUint64)
		}
		if err == nil {
			err = s.Replica.Log.Verify(ctx)
		}
		if err == nil {
			s.Quarantine.reportRepair("a snapshot has taken the place of the damaged raft log", disk.PartLog, s.Replica.FSM.Applied(),
				begin)
		}
	}
	if err != nil {
		return fmt.Errorf("reading the raft log back: %w", err)
	}
	s.Disk.Mended(disk.PartLog)
	return nil
}
