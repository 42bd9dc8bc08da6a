package matcher

import (
	"context"

	"golang.org/x/sync/errgroup"

	"vigie/watchlist"
)

// earlySearch is a search of the names and documents that runs while the photos are encoded.
type earlySearch struct {
	// stamp was taken before it began.
	stamp  watchlist.ListStamp
	group  *errgroup.Group
	cancel context.CancelFunc
}

// startEarlySearch starts to search the papers of a probe with photos. The caller must wait for q.early or stop it.
func (q *query) startEarlySearch(ctx context.Context) error {
	if len(q.probe.Photos) == 0 || len(q.probe.Names)+len(q.probe.Documents) == 0 {
		return nil
	}
	s := &earlySearch{stamp: q.m.c.Stamper.Stamp()}
	ctx, s.cancel = context.WithCancel(ctx)
	s.group, ctx = errgroup.WithContext(ctx)
	s.group.Go(func() error { return q.searchPapers(ctx) })
	q.early = s
	return nil
}

// includes reports whether the search sees all of the list that a later stamp describes.
func (s *earlySearch) includes(later watchlist.ListStamp) bool {
	return s.stamp.AppliedIndex == later.AppliedIndex && s.stamp.StateHash == later.StateHash
}

// wait returns when the search has ended. The end of ctx cancels it.
func (s *earlySearch) wait(ctx context.Context) error {
	release := context.AfterFunc(ctx, s.cancel)
	defer release()
	return s.group.Wait()
}

// stop cancels the search, if there is one, and waits for its end.
func (s *earlySearch) stop() {
	if s != nil {
		s.cancel()
		_ = s.group.Wait() // Nobody needs its result any more.
	}
}
