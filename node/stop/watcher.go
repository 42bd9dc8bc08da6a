package stop

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// watchEvery is the pause between two checks. With very many open records it grows to watchRest times as long as a check took.
	watchEvery = 500 * time.Millisecond
	watchRest  = 20
	// watchBatch is how many records are read at once, and how many one command marks.
	watchBatch = 256
)

// Watcher marks the records whose entry has changed or ended while somebody may be waiting or held. It polls, because an entry can end in
// many ways, and by its date without any command. Set every exported field first.
type Watcher struct {
	Log      *slog.Logger
	Registry *registry.Store
	// Leads reports whether this node is the leader. Propose and Now are those of cluster.Node.
	Leads   func() bool
	Propose func(context.Context, command.Envelope) (command.Result, error)
	Now     func() time.Time

	watched map[watchlist.AdjudicationID]watchlist.Adjudication
	// read is the last change that watched includes.
	read watchlist.AdjudicationPlace
}

// Run checks the records while this node leads, until ctx ends.
func (w *Watcher) Run(ctx context.Context) {
	w.watched, w.read = map[watchlist.AdjudicationID]watchlist.Adjudication{}, watchlist.AdjudicationPlace{}
	for pause := watchEvery; wait.Beat(ctx, pause); {
		if !w.Leads() {
			continue
		}
		begin := time.Now()
		outdated, err := w.findOutdated()
		pause = min(max(watchEvery, watchRest*time.Since(begin)), failurePause)
		if len(outdated) > 0 {
			_, err = w.Propose(ctx, command.New(replica.NodeActor, command.Recheck{Records: outdated}))
		}
		if err != nil && ctx.Err() == nil {
			pause = 10 * watchEvery
			w.Log.Warn("open records could not be checked against their entries; it is tried again", "error", err)
		}
	}
}

// findOutdated returns up to watchBatch watched records that a Recheck would change.
func (w *Watcher) findOutdated() (outdated []watchlist.AdjudicationID, err error) {
	now := w.Now().UnixMilli()
	if err := w.readChanges(now); err != nil {
		return nil, err
	}
	for id, a := range w.watched {
		if !lifecycle.IsWatched(&a, now) || now >= a.KeepUntil() {
			delete(w.watched, id)
			continue
		}
		isOutdated, err := w.checkRecord(a, now)
		if err == nil && isOutdated {
			isOutdated, err = w.checkStored(id, now)
		}
		if err != nil {
			return nil, err
		}
		if isOutdated && len(outdated) < watchBatch {
			outdated = append(outdated, id)
		}
	}
	return outdated, nil
}

// checkStored reads a record anew and checks it. A change without news keeps a record's place, so readChanges misses it.
func (w *Watcher) checkStored(id watchlist.AdjudicationID, now int64) (isOutdated bool, err error) {
	a, err := w.Registry.Adjudication(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		delete(w.watched, id)
		return false, nil
	}
	if err != nil {
		return false, err
	}
	w.watched[id] = a
	return w.checkRecord(a, now)
}

// checkRecord reports whether a Recheck would change a record or its stop.
func (w *Watcher) checkRecord(a watchlist.Adjudication, now int64) (isOutdated bool, err error) {
	stop, err := lifecycle.ReadStop(&a, lifecycle.Source{Record: w.Registry.Adjudication, Alert: w.Registry.Alert}, now)
	if err != nil {
		return false, err
	}
	stop.UseCurrentRules()
	stop.Refresh(now)
	return slices.ContainsFunc(stop, (*lifecycle.Lead).HasChanged), nil
}

// readChanges brings the watched records up to date.
func (w *Watcher) readChanges(now int64) error {
	for {
		page, err := w.Registry.Adjudications(watchlist.AdjudicationQuery{From: w.read, Limit: watchBatch})
		for _, a := range page {
			w.read = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
			delete(w.watched, a.ID)
			if lifecycle.IsWatched(&a, now) {
				w.watched[a.ID] = a
			}
		}
		if len(page) < watchBatch {
			return err
		}
	}
}
