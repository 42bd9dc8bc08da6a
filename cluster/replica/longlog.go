package replica

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"vigie/internal/wait"
)

const (
	// longLogBytes is the size of commands that is worth a snapshot, unless a quarter of the last snapshot is more.
	longLogBytes = 32 << 20
	// An import has ended when the log grows by less than quietBytes within quietPeriod.
	quietBytes  = 64 << 10
	quietPeriod = 2 * time.Second
)

// SnapshotLongLogs takes a snapshot after each large import, until ctx ends. Raft goes by the number of entries, of which an import
// has few, and at every start it holds all entries since the last snapshot in memory at once.
func (r *Replica) SnapshotLongLogs(ctx context.Context) {
	watchLogSize(ctx, r.Store.bytes.Load, func(uncovered int64) bool {
		if list, err := r.Snapshots.List(); err == nil && len(list) > 0 && uncovered < list[0].Size/4 {
			return false
		}
		err := r.Await(ctx, r.Raft.Snapshot()) // TakeSnapshot would hurry, at the cost of searches.
		if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) && ctx.Err() == nil {
			r.cfg.Logger.Warn("no snapshot was written after many changes; the next start takes more memory", "error", err)
		}
		return true
	})
}

// watchLogSize offers a long, quiet log to trySnapshot, and counts anew once that has tried.
func watchLogSize(ctx context.Context, countBytes func() int64, trySnapshot func(uncovered int64) bool) {
	var covered int64
	for {
		before := countBytes()
		if !wait.Beat(ctx, quietPeriod) {
			return
		}
		if now := countBytes(); now-before < quietBytes && now-covered >= longLogBytes && trySnapshot(now-covered) {
			covered = now
		}
	}
}
