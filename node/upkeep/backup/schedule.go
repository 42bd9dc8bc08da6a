package backup

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
	"vigie/node/config"
	"vigie/watchlist/command"
)

const (
	day = 24 * time.Hour
	// night is the time of day, in UTC, from which the daily backup is due.
	night = 2 * time.Hour
	// settleTime passes before a backup that nobody asked for, so that an import gets on and a new leader catches up.
	settleTime = time.Minute
	// lookEvery is how often a node looks for work.
	lookEvery = time.Second
)

var waitsToBeAsked atomic.Bool

// WaitToBeAskedForTests keeps this process's nodes from making a backup in the middle of a test that is about something else.
func WaitToBeAskedForTests() { waitsToBeAsked.Store(true) }

// Run has this node delete its old backups and, while it leads, make and send the cluster's. It returns when ctx ends.
func (s *Service) Run(ctx context.Context) {
	var plan planner
	var tidyAt time.Time
	var tidiedFor command.BackupFile
	for wait.Beat(ctx, lookEvery) {
		state, err := s.ReadState()
		if err != nil || !s.CanWrite() {
			continue
		}
		if time.Now().After(tidyAt) || state.Last.Name != tidiedFor.Name || state.Last.SentTo != tidiedFor.SentTo {
			tidyAt, tidiedFor = time.Now().Add(time.Hour), state.Last
			if err := s.tidy(ctx, &state); err != nil && ctx.Err() == nil {
				s.cfg.Logger.Warn("the upkeep of this node's backups failed", "error", err)
				tidyAt = time.Now().Add(settleTime / 4)
			}
		}
		if !s.cfg.Node.Leads() || !s.IsOn() {
			plan = planner{}
		} else if settings := s.Settings(); plan.isTime(s.findWork(&state, settings), &state, settings, time.Now()) {
			plan.noteOutcome(s.attempt(ctx, settings), time.Now())
		}
	}
}

// CanWrite reports whether all members can read the state of the backups. Until then the cluster makes none by itself.
func (s *Service) CanWrite() bool {
	level, err := s.cfg.Node.Registry().Level()
	return err == nil && level >= command.BackupsLevel
}

// work is what the leader has to do.
type work struct {
	// isDue: the calendar asks for a backup. isWanted: a person does, by a request or by new keys.
	isDue, isWanted bool
	// isUnsent: the destination lacks the last backup. hasFailed: the last attempt must be finished.
	isUnsent, hasFailed bool
}

func (s *Service) findWork(state *command.BackupState, settings *config.Settings) work {
	last, now := &state.Last, s.cfg.Node.Now()
	isOwn := strings.HasPrefix(last.Name, s.namePrefix())
	hasOtherKeys := last.Name != "" && !slices.Equal(last.Recipients, s.ListRecipients(state))
	isFirstDue := !(isOwn && last.HasList) && s.HasList()
	return work{
		isDue:     isFirstDue || last.Name != "" && isDailyDue(time.UnixMilli(last.Taken), now),
		isWanted:  state.Asked > state.Answered || hasOtherKeys,
		isUnsent:  settings.Backup.To != "" && last.SentTo != settings.Backup.To,
		hasFailed: state.Failure != "",
	}
}

// HasList reports whether the cluster holds an entry or a reported document.
func (s *Service) HasList() bool {
	reg := s.cfg.Node.Registry()
	if reg.Count() > 0 {
		return true
	}
	reports, _, _ := reg.Reports("", 1, nil) // A registry that cannot be read cannot be backed up either.
	return len(reports) > 0
}

// isDailyDue reports whether a night has begun since the last backup, or whether that one is dated by a clock that was ahead.
func isDailyDue(last, now time.Time) bool {
	lastNight := now.Add(-night).Truncate(day).Add(night)
	return last.Before(lastNight) || last.Sub(now) > time.Hour
}

// planner decides when the leader begins its work. A new leader starts with the zero value.
type planner struct {
	// dueSince is when the calendar began to ask for a backup.
	dueSince time.Time
	// After a failure the next attempt waits until retryAt, unless somebody has asked again or changed a setting.
	retryAt  time.Time
	pause    time.Duration
	asked    uint64
	settings *config.Settings
}

func (p *planner) isTime(w work, state *command.BackupState, settings *config.Settings, now time.Time) bool {
	if state.Asked != p.asked || settings != p.settings {
		*p = planner{dueSince: p.dueSince, asked: state.Asked, settings: settings}
	}
	if !w.isDue || p.dueSince.IsZero() {
		p.dueSince = now
	}
	hasSettled := now.Sub(p.dueSince) >= settleTime && !waitsToBeAsked.Load()
	return (hasSettled || w.isWanted || w.isUnsent || w.hasFailed) && !now.Before(p.retryAt)
}

// noteOutcome doubles the pause after each failure, from a minute to an hour.
func (p *planner) noteOutcome(err error, now time.Time) {
	if err == nil {
		p.pause = 0
	} else {
		p.pause = min(max(2*p.pause, time.Minute), time.Hour)
	}
	p.retryAt = now.Add(p.pause)
}

// tidy does what every node does for itself: it notes the cluster's last backup, offers its file of keys, and deletes its old backups.
func (s *Service) tidy(ctx context.Context, state *command.BackupState) error {
	errs := []error{s.adoptRecipients(ctx, state)}
	last := &state.Last
	if last.Name == "" {
		return errs[0]
	}
	taken, known := time.UnixMilli(last.Taken).UTC(), s.Last().Taken
	if taken.After(known) || known.After(s.cfg.Node.Now()) {
		errs = append(errs, s.noteLast(Verified{Taken: taken, Index: last.Index}))
	}
	if e, ok := s.makeExpiry(state); ok {
		e.isLastSafe = last.Gaps == 0 && (last.SentTo != "" || s.cfg.Node.FindPeer(last.Node).IsReachable)
		errs = append(errs, wait.Ignore(e.prune(ctx, folderStore(s.Folder), s.listLocalPrefixes(state)), fs.ErrNotExist))
	}
	return errors.Join(errs...)
}

// makeExpiry returns false while the clock is in doubt, since a deletion cannot be undone.
func (s *Service) makeExpiry(state *command.BackupState) (expiry, bool) {
	last := File{Name: state.Last.Name, Taken: time.UnixMilli(state.Last.Taken)}
	return expiry{now: s.cfg.Node.Now(), keep: s.FindKeep(), times: state.Times, last: last}, s.cfg.Node.Stamp().Clock.IsZero()
}

// FindKeep returns how long backups stay. An erased record lasts no longer in them than in the nodes' other traces.
func (s *Service) FindKeep() time.Duration {
	settings := s.Settings()
	return min(settings.Backup.Keep, settings.Retention.Traces).Std()
}
