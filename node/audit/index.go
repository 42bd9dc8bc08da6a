package audit

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster/store/disk"
	"vigie/internal/wait"
)

// minRun is how many events at the end of a log are worth a file. Fewer are indexed in memory for each lookup.
const minRun = 128

// index knows the saved runs of a log.
type index struct {
	// mu is held while the index's files are used.
	mu sync.Mutex
	// runs is in the order of the events, and nil until it is loaded. It is read without mu.
	runs atomic.Pointer[[]*run]
}

// listRuns returns the runs that begin between two events, both included.
func (x *index) listRuns(first, last uint64) []*run {
	loaded := x.runs.Load()
	if loaded == nil {
		return nil
	}
	runs := *loaded
	from := sort.Search(len(runs), func(i int) bool { return runs[i].First >= first })
	to := sort.Search(len(runs), func(i int) bool { return runs[i].First > last })
	return runs[from:to:to]
}

func (x *index) setRuns(runs []*run) {
	slices.SortFunc(runs, func(a, b *run) int { return cmp.Compare(a.First, b.First) })
	x.runs.Store(&runs)
}

// UpdateIndex indexes what is new, the newest first, and rests in between. Find is right without it, but slow.
func (l *Log) UpdateIndex(ctx context.Context) error {
	var failed error
	parts := l.Parts()
	for i, p := range slices.Backward(parts) {
		began := time.Now()
		l.index.mu.Lock()
		_, isBuilt, err := l.updateRuns(p, i < len(parts)-1)
		l.index.mu.Unlock()
		failed = cmp.Or(failed, err)
		if isBuilt && wait.Sleep(ctx, time.Since(began)/2) != nil {
			return ctx.Err()
		}
	}
	return failed
}

// updateRuns returns the saved runs that cover a segment from its beginning, also with an error. A closed segment gets one run.
// In the last segment a new run absorbs the shorter ones before it, so that they stay few.
func (l *Log) updateRuns(p Part, isClosed bool) (runs []*run, isBuilt bool, err error) {
	l.loadIndex()
	next := p.First
	for _, r := range l.index.listRuns(p.First, p.Last) {
		if r.First == next {
			runs = append(runs, r)
			next = r.Last + 1
		}
	}
	isComplete := isClosed && next > p.Last && len(runs) <= 1
	hasFewNew := !isClosed && next+minRun > p.Last+1
	if isComplete || hasFewNew {
		return runs, false, nil
	}
	for len(runs) > 0 {
		before := runs[len(runs)-1]
		if !isClosed && before.Last-before.First > 2*(p.Last-next) {
			break
		}
		next, runs = before.First, runs[:len(runs)-1]
	}
	r, err := l.buildRun(next, p.Last)
	if err != nil {
		return runs, true, err
	}
	l.removeRuns(next, p.Last)
	if err := l.saveRun(r); err != nil {
		return runs, true, fmt.Errorf("write the audit index: %w", disk.MarkFull(err))
	}
	l.index.setRuns(append(slices.Clone(*l.index.runs.Load()), r))
	return append(runs, r), true, nil
}

// removeRuns deletes the runs that begin between two events.
func (l *Log) removeRuns(first, last uint64) {
	gone := l.index.listRuns(first, last)
	for _, r := range gone {
		_ = os.Remove(l.makeIndexPath(r.First, r.Last, runSuffix)) // A file that stays is checked at the next start.
	}
	l.index.setRuns(slices.DeleteFunc(slices.Clone(*l.index.runs.Load()), func(r *run) bool { return slices.Contains(gone, r) }))
}

func (l *Log) listIndexFiles(suffix string) (paths []string) {
	files, _ := os.ReadDir(filepath.Join(l.dir, indexFolder)) // Without the folder there is no index yet.
	for _, f := range files {
		if filepath.Ext(f.Name()) == suffix {
			paths = append(paths, filepath.Join(l.dir, indexFolder, f.Name()))
		}
	}
	return paths
}

// loadIndex reads the saved runs once, and deletes those that are damaged or of another log.
func (l *Log) loadIndex() {
	if l.index.runs.Load() != nil {
		return
	}
	var runs []*run
	for _, path := range l.listIndexFiles(runSuffix) {
		if r, err := l.loadRun(path); err == nil && l.checkRun(r) == nil {
			runs = append(runs, r)
		} else {
			_ = os.Remove(path) // It is overwritten otherwise.
		}
	}
	l.index.setRuns(runs)
}

// checkRun fails unless the run's last event is in the log.
func (l *Log) checkRun(r *run) error {
	if r.HasGap {
		return errors.New("the segment may have been replaced by a sound copy")
	}
	p, err := l.findPart(r.Last)
	if err != nil {
		return err
	}
	return l.scanPart(p, r.findBookmark(r.Last), r.Last, func(seq uint64) bool { return seq == r.Last },
		func(_ bookmark, plain []byte) error {
			if !bytes.Equal(HashEvent(plain), r.Head) {
				return errUnchained
			}
			return nil
		})
}

// dropIndex deletes what the index holds of the events before one.
func (l *Log) dropIndex(kept uint64) (failed error) {
	l.index.mu.Lock()
	defer l.index.mu.Unlock()
	l.loadIndex()
	l.removeRuns(0, kept-1)
	for _, path := range l.listIndexFiles(treeSuffix) {
		var first, last uint64
		if _, err := fmt.Sscanf(filepath.Base(path), "%d-%d", &first, &last); err != nil || last < kept {
			failed = errors.Join(failed, os.Remove(path))
		}
	}
	return failed
}

// resealIndex seals the trees anew, and deletes the runs, which UpdateIndex makes again.
func (l *Log) resealIndex() (failed error) {
	l.index.mu.Lock()
	defer l.index.mu.Unlock()
	l.index.setRuns(nil)
	for _, path := range l.listIndexFiles(runSuffix) {
		failed = errors.Join(failed, os.Remove(path))
	}
	for _, path := range l.listIndexFiles(treeSuffix) {
		if tiles, err := l.loadTiles(path); err != nil || l.saveTiles(path, tiles) != nil {
			failed = errors.Join(failed, os.RemoveAll(path))
		}
	}
	return failed
}
