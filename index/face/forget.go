package face

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// forgetPoll is how often Forget looks whether the background is done.
const forgetPoll = 100 * time.Millisecond

// Forget gives up what queries as of raft indexes before index need, and returns when
// no row that had died by then is in memory any more: its entry was erased, perhaps.
func (g *Gallery) Forget(ctx context.Context, index uint64) error {
	g.mu.Lock()
	g.w.purge(index)
	if !g.w.replaced.Load() {
		g.publish()
	}
	g.kick()
	g.mu.Unlock()
	tick := time.NewTicker(forgetPoll)
	defer tick.Stop()
	for {
		g.mu.Lock()
		done := g.closed || !g.w.purging()
		g.mu.Unlock()
		if done {
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("face gallery: drop rows of the past: %w", ctx.Err())
		}
	}
}

// Forget is Gallery.Forget, and writes the files anew.
func (k *Keeper) Forget(ctx context.Context, index uint64) error {
	if err := k.Gallery.Forget(ctx, index); err != nil {
		return err
	}
	k.writes.Add(1) // the files are older than what was dropped
	return k.Save(ctx)
}

// Renew writes all files anew, as they are sealed now.
func (k *Keeper) Renew(ctx context.Context) error {
	k.mu.Lock()
	clear(k.files)
	k.mu.Unlock()
	k.writes.Add(1)
	return k.Save(ctx)
}

// purge gives up history before an index, and has the background drop the rows that
// died by then, however few they are.
func (w *store) purge(index uint64) {
	w.base = max(w.base, min(index, w.applied))
	if w.tail != nil && w.tail.dead > 0 {
		w.seal()
	}
	for _, p := range w.sealed {
		p.seg.purge = p.seg.purge || p.seg.dead > 0
	}
	w.changed = true
}

// purging reports whether purge has work left.
func (w *store) purging() bool {
	return slices.ContainsFunc(w.sealed, func(p part) bool { return p.seg.purge })
}
