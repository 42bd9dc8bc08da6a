package matcher

import (
	"context"
	"fmt"
	"hash/maphash"
	"runtime"

	"vigie/matcher/score"

	"golang.org/x/sync/errgroup"
)

const (
	// entriesPerWorker is the least number of entries that are worth another goroutine.
	entriesPerWorker = 100
	// maxWorkers leaves the cores of a large machine to other searches.
	maxWorkers = 4
)

// countWorkers gives the number of goroutines that read or weigh so many entries.
func countWorkers(entries int) int {
	return max(1, min(entries/entriesPerWorker, runtime.GOMAXPROCS(0), maxWorkers))
}

// runWorkers calls work with each number below workers, side by side, and waits for all.
func (m *Matcher) runWorkers(workers int, work func(worker int) error) error {
	if workers == 1 {
		return work(0)
	}
	var group errgroup.Group
	for worker := range workers {
		group.Go(func() error {
			return m.guard("score", func() error { return work(worker) })
		})
	}
	return group.Wait()
}

// weighAll gives the result of weigh for each suspect, or nil where nothing speaks for the entry.
// The bearers of one name go to the same worker, which compares that name once.
func (q *query) weighAll(ctx context.Context, suspects []*suspect) ([]*scored, error) {
	workers, seed := countWorkers(len(suspects)), maphash.MakeSeed()
	places := make([][]int, workers)
	for i, s := range suspects {
		var worker uint64
		if len(s.entry.Names) > 0 {
			worker = maphash.String(seed, s.entry.Names[0].Full) % uint64(workers)
		}
		places[worker] = append(places[worker], i)
	}
	results := make([]*scored, len(suspects))
	return results, q.m.runWorkers(workers, func(worker int) error {
		// weigh changes nothing of a query but its caches, so each further worker needs only caches of its own.
		own := *q
		if worker > 0 {
			own.makeCaches()
		}
		for _, i := range places[worker] {
			if err := ctx.Err(); err != nil {
				return fmt.Errorf("match: %w", err)
			}
			results[i], _ = own.weigh(suspects[i])
		}
		return nil
	})
}

// makeCaches gives the query empty caches of names, counts and lines of evidence.
func (q *query) makeCaches() {
	q.names = q.m.compare.names(q.m.shareTokens(q.table), q.probe.Names)
	q.parsed = nil
	q.counts = newListCounts(q.m.c.Biographics)
	q.shared = newSharedLines()
}

// parseNames returns the probe's names for the comparisons that few entries need.
func (q *query) parseNames() score.Names {
	if q.parsed == nil {
		q.parsed = new(score.NewNamesBy(q.m.shareTokens(q.table), q.probe.Names).WithCache())
	}
	return *q.parsed
}
