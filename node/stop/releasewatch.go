package stop

import (
	"context"
	"math"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// releaseWatchEvery is the pause between two looks for travellers who must be searched again.
	releaseWatchEvery = 500 * time.Millisecond
	// changeSlack is how far back each look reads, in milliseconds. It allows for a home whose clock is behind.
	changeSlack int64 = 10 * 60 * 1000
	// takeOverAfter is how long the node of a stop's search has to search again before the other nodes do, in milliseconds.
	takeOverAfter int64 = 5000
)

// Run has held persons searched again while nobody reads their records, so that queues and webhooks get the result. It
// returns when ctx ends.
func (r *ReleaseSearcher) Run(ctx context.Context) {
	w := releaseWatcher{searcher: r, lookedAt: map[watchlist.AdjudicationID]int64{}}
	for wait.Beat(ctx, releaseWatchEvery) {
		if err := w.readChanges(); err != nil {
			r.Records.Log.Warn("the records of held persons could not be read; it is tried again", "error", err)
		}
		for id := range w.lookedAt {
			w.lookAt(ctx, id)
		}
	}
}

type releaseWatcher struct {
	searcher *ReleaseSearcher
	// lookedAt holds the watched records, each with the time of the last look. readUntil is the time up to which changes were read.
	lookedAt  map[watchlist.AdjudicationID]int64
	readUntil int64
}

// mayNeedSearch reports whether a stored record is worth watching. It does not show the end of a provisional entry, whose revision is 0.
func mayNeedSearch(a *watchlist.Adjudication, now int64) bool {
	return lifecycle.IsSearchedAgain(a, now) || (a.Encounter.Revision == 0 && lifecycle.IsPresent(a, now))
}

func (w *releaseWatcher) readChanges() error {
	now := w.searcher.Records.Now().UnixMilli()
	records, err := w.searcher.Records.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Limit: math.MaxInt32, Unfinished: true,
		ChangedSince: max(min(w.readUntil, now)-changeSlack, now-watchlist.WatchHit),
	})
	if err != nil {
		return err
	}
	for i := range records {
		if _, isWatched := w.lookedAt[records[i].ID]; !isWatched && mayNeedSearch(&records[i], now) {
			w.lookedAt[records[i].ID] = 0
		}
	}
	if w.searcher.Records.Stamp().Connected { // What changes during an outage arrives after it, with its own time.
		w.readUntil = now
	}
	return nil
}

func (w *releaseWatcher) lookAt(ctx context.Context, id watchlist.AdjudicationID) {
	now := w.searcher.Records.Now().UnixMilli()
	a, err := w.searcher.Records.Adjudication(id)
	if err != nil || !mayNeedSearch(&a, now) {
		delete(w.lookedAt, id)
		return
	}
	// The older a case, the more seldom it is looked at, so that a release that nobody recorded does not fill the audit log.
	age := now - a.ChangedAt
	isResting := now-w.lookedAt[id] < age/20
	isOwn := a.Encounter.Node == w.searcher.Records.Stamp().Node || w.searcher.Records.IsEdgePost() // or its former machine
	// The owner of a new warrant must hear of the prisoner even while his edge post is cut off.
	post, _ := watchlist.SplitAccount(a.Encounter.By)
	isAtHomeOfPost := post != "" && lifecycle.IsHeld(&a) && age > takeOverAfter
	if !isResting && (isOwn || isAtHomeOfPost || (lifecycle.AwaitsSearch(&a) && age > takeOverAfter)) {
		w.lookedAt[id] = now
		w.searcher.SearchIfDue(ctx, &a)
	}
}
