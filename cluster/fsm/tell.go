package fsm

import (
	"cmp"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"

	"vigie/internal/wrap"
	"vigie/watchlist"
)

// manyChanges is from how many changed entries on the indexes take them over side by
// side: imports, and a node that catches up. Below it a hand-over costs more.
const manyChanges = 16

// tellIndexes hands what a transaction changed to every index and waits for all.
func (f *FSM) tellIndexes(changes []watchlist.Change, reports []watchlist.ReportChange, index uint64) error {
	if len(changes) < manyChanges {
		for _, ix := range f.indexes {
			if err := tell(ix, changes, reports, index); err != nil {
				return err
			}
		}
		return nil
	}
	errs := make([]error, len(f.indexes))
	var wg sync.WaitGroup
	for i, ix := range f.indexes {
		wg.Go(func() { errs[i] = tell(ix, changes, reports, index) })
	}
	wg.Wait()
	return cmp.Or(errs...)
}

func tell(ix Index, changes []watchlist.Change, reports []watchlist.ReportChange, index uint64) error {
	if r, ok := ix.(Reported); ok && len(reports) > 0 {
		if err := r.ApplyReports(reports, index); err != nil {
			return fmt.Errorf("derived index of reported documents: %w", err)
		}
	}
	return wrap.Error(ix.Apply(changes, index), "derived index")
}

// sideBySide calls f for 0 to n-1 on all cores, and here when there are few.
func sideBySide(n int, f func(i int)) {
	workers := min(n/2, runtime.GOMAXPROCS(0))
	if workers < 2 {
		for i := range n {
			f(i)
		}
		return
	}
	var next atomic.Int64
	var wg sync.WaitGroup
	for range workers {
		wg.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				f(i)
			}
		})
	}
	wg.Wait()
}
