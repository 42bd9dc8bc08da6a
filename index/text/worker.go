package text

import (
	"errors"
	"time"

	"vigie/watchlist"
)

const (
	// page entries are read at a time, and at most as many changes taken over at
	// once. While everything is read, the worker rests after each page for as long as
	// the page took, so that at most about half of the processors' time goes there.
	page = 256
	// gatherFor is how long changes are let come together, at least, between two
	// batches, and share how many times longer than a batch took the worker rests
	// while more keep coming: writing entries goes before finding them by text.
	gatherFor, share = 250 * time.Millisecond, 49
	// maxBacklog is how many changed entries a search can wait for: about a second's work.
	maxBacklog = 8 * page
	// retryAfter is how long the worker waits after a failure.
	retryAfter = 10 * time.Second
)

// worker is the goroutine that fills an index.
type worker struct {
	*Index
	// paused is how many changes had been noted when the last rest began.
	paused int
}

// run goes on until the index is closed.
func (w *worker) run() {
	for {
		select {
		case <-w.stop:
			return
		case <-w.wake:
		}
		for w.step() {
		}
	}
}

// step does what is to be done next and reports whether there may be more.
func (w *worker) step() bool {
	w.mu.Lock()
	stale, isIdle := w.stale, w.closed || w.isDeferred
	w.mu.Unlock()
	var err error
	switch {
	case isIdle:
		return false
	case stale || w.core.worn():
		err = w.build()
	default:
		begun := time.Now()
		if _, err = w.take(nil); err == nil && !w.pause(time.Since(begun)) {
			return false
		}
	}
	if err == nil {
		w.mu.Lock()
		defer w.mu.Unlock()
		return !w.closed && (w.stale || len(w.dirty) > 0)
	}
	if errors.Is(err, errClosed) {
		return false
	}
	w.mu.Lock()
	w.failures++
	w.stale, w.ready, w.isFirstBuild = true, false, false
	w.signal()
	w.mu.Unlock()
	w.log.Warn("the text index failed and is built anew", "error", err)
	return w.rest(w.retry)
}

// pause rests after changes were taken over in that time, and reports whether the index is still open. Nobody who
// waits for the index waits for the rest.
func (w *worker) pause(took time.Duration) bool {
	w.mu.Lock()
	arrived, backlog := w.noted-w.paused, len(w.dirty)
	w.paused = w.noted
	w.mu.Unlock()
	return w.restFor(chooseRest(took, w.gather, arrived, backlog), w.hurried())
}

// chooseRest returns the rest after a batch, by how many changes have arrived since the batch before and how many wait. A
// backlog is worked off at half speed as soon as an import has ended, whatever else is written.
func chooseRest(took, gather time.Duration, arrived, backlog int) time.Duration {
	if backlog >= page && arrived < page {
		return took
	}
	return max(gather, share*took)
}

// rest waits and reports whether the index is still open.
func (w *worker) rest(d time.Duration) bool { return w.restFor(d, nil) }

// restFor is rest that also ends when something comes by early.
func (w *worker) restFor(d time.Duration, early <-chan struct{}) bool {
	select {
	case <-time.After(d):
		return true
	case <-early:
		return true
	case <-w.stop:
		return false
	}
}

// taken takes at most page changed entries off the list; upTo is the raft index that
// is reached with them, 0 when more are left.
func (w *worker) taken() (ids []watchlist.EntryID, upTo uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id := range w.dirty {
		if len(ids) == page {
			return ids, 0
		}
		ids = append(ids, id)
		delete(w.dirty, id)
	}
	return ids, w.told
}

// read gives the present state of entries.
func (w *worker) read(ids []watchlist.EntryID) ([]watchlist.Change, error) {
	out := make([]watchlist.Change, len(ids))
	for i, id := range ids {
		e, err := w.src.Entry(id)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		out[i] = watchlist.Change{ID: id, Entry: e}
		if err != nil {
			out[i].Entry = nil
		}
	}
	return out, nil
}

// take takes over some changed entries and adds their ids to seen.
func (w *worker) take(seen []watchlist.EntryID) ([]watchlist.EntryID, error) {
	ids, upTo := w.taken()
	changes, err := w.read(ids)
	if err == nil {
		err = w.core.Apply(changes, max(upTo, w.core.Applied()))
	}
	w.mu.Lock()
	w.signal()
	w.mu.Unlock()
	return append(seen, ids...), err
}
