package upkeep

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// firstErase is how long after the start Run first looks for ended records.
	firstErase = 10 * time.Minute
	// At most 1/eraseDivisor of this country's records, or AlwaysErased if that is more, are erased without a person's
	// consent. A wrong clock or a wrong date in an import must not empty the list overnight.
	eraseDivisor = 20
	// AlwaysErased is the number of due records that never needs consent.
	AlwaysErased = 1000
	// maxTrailingLogs is how many log entries survive a compaction. Followers lag by up to this much under load.
	maxTrailingLogs = 2048
	// A scan of the whole list sleeps after every restEvery records, so that searches come first.
	restEvery = 256
	// maxListAge is how old the list may be when photos are deleted by it. Every photo is kept longer than this anyway.
	maxListAge = 10 * time.Minute
	// watermarkCacheFor is how long a result of Watermark is reused.
	watermarkCacheFor = 5 * time.Second
)

// ErrManyEnded means that more records are due than may be erased without a person's consent.
var ErrManyEnded = errors.New("unusually many records are due to be erased")

// Run erases ended records while this node leads, and purges this node's disk, until ctx ends.
func (s *Retention) Run(ctx context.Context) {
	step := min(firstErase, s.EraseEvery)
	for looked := (time.Time{}); wait.Beat(ctx, step); {
		if time.Since(looked) < s.EraseEvery && !s.mustPurge() {
			continue
		}
		looked = time.Now()
		// The cluster's time may itself be the wrong one, so a doubt stops all that goes by a date.
		isSure := s.Cluster.Stamp().Clock.IsZero()
		periods := s.readPeriods()
		if ended := periods.Ended.Std(); s.Cluster.Leads() && ended > 0 && isSure {
			erased, err := s.EraseEnded(ctx, ended, replica.NodeActor, fmt.Sprintf("ended more than %s ago", ended), false)
			switch {
			case errors.Is(err, ErrManyEnded):
				s.Log.Error("records that are due to be erased are kept until an administrator has looked at them: 'vigie entry erase --ended'",
					"event", "erase_held", "error", err)
			case err != nil && ctx.Err() == nil:
				s.Log.Warn("records that ended could not be erased; it is tried again", "error", err)
			case erased > 0:
				s.Log.Info("records that ended long ago were erased", "event", "erased", "count", erased)
			}
		}
		if err := s.purge(ctx); err != nil && ctx.Err() == nil {
			s.Log.Warn("traces of erased records could not be dropped; it is tried again", "error", err)
		}
		kept := periods.Audit.Std()
		if !isSure || kept == 0 {
			continue
		}
		if err := errors.Join(s.dropAudit(ctx, kept), s.dropAuditCopies(kept)); err != nil && ctx.Err() == nil {
			s.Log.Warn("old events of the audit log could not be dropped; it is tried again", "error", err)
		}
	}
}

// EraseEnded erases the entries and reports that ended a period ago or earlier, and returns their number. Unless all
// is true, it fails with ErrManyEnded if they are a large part of the list.
func (s *Retention) EraseEnded(ctx context.Context, period time.Duration, actor, reason string, all bool) (erased int, err error) {
	due, total, err := s.ListDue(period)
	if err != nil {
		return 0, err
	}
	count := len(due.Entries) + len(due.Reports)
	if !all && count > max(AlwaysErased, total/eraseDivisor) {
		return 0, fmt.Errorf("%w: %d of %d entries and reports", ErrManyEnded, count, total)
	}
	for len(due.Entries)+len(due.Reports) > 0 {
		part := command.Erase{Reason: reason}
		k := min(len(due.Entries), watchlist.MaxErase)
		part.Entries, due.Entries = due.Entries[:k], due.Entries[k:]
		k = min(len(due.Reports), watchlist.MaxErase-k)
		part.Reports, due.Reports = due.Reports[:k], due.Reports[k:]
		res, err := s.Cluster.Propose(ctx, command.New(actor, part))
		if err != nil {
			return erased, err
		}
		erased += watchlist.Count(res.Items, func(r command.Result) bool { return r.Code == command.OK })
	}
	return erased, nil
}

// listEnded lists this country's records that had ended by the given time, and counts all of this country's records.
// An end date that is typed in the past counts from the day on which it was typed.
// Copies of partners' records are left out: their owners erase them.
func listEnded(reg *registry.Store, by int64) (out command.Erase, own int, err error) {
	setup, err := registry.Cluster.Get(reg)
	if errors.Is(err, watchlist.ErrNotFound) {
		return out, 0, nil // no list yet
	}
	if err != nil {
		return out, 0, fmt.Errorf("reading the cluster's origin: %w", err)
	}
	read := 0
	for e, err := range reg.EachOutline() {
		if err != nil {
			return out, 0, err
		}
		if read++; read%restEvery == 0 {
			time.Sleep(time.Millisecond)
		}
		if e.ID.Origin() != setup.Origin.Country {
			continue
		}
		own++
		if e.Ended(by) && e.UpdatedAt <= by {
			out.Entries = append(out.Entries, e.ID)
		}
	}
	for r, err := range reg.EachReport() {
		if err != nil {
			return out, 0, err
		}
		if watchlist.EntryID(r.ID).Origin() != setup.Origin.Country {
			continue
		}
		own++
		if r.Ended(by) && r.UpdatedAt <= by {
			out.Reports = append(out.Reports, r.ID)
		}
	}
	return out, own, nil
}
