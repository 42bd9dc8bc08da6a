package upkeep

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/list"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Retention erases records and purges their traces. Set every exported field first; it is then safe for concurrent use.
type Retention struct {
	Self        watchlist.NodeID
	Country     watchlist.Country
	Log         *slog.Logger
	Dir         datadir.Layout
	Replica     *replica.Replica
	Blobs       *blob.Store
	Audit       *audit.Log
	AuditCopies *evidence.TrailStore
	Provisional *list.Provisional
	// Propose, Stamp and Now are those of cluster.Node.
	Propose func(context.Context, command.Envelope) (command.Result, error)
	Stamp   func() watchlist.ListStamp
	Now     func() time.Time
	// The durations and Forget, which may be nil, are those of cluster.Config.
	Retention, Traces, EraseEvery, AuditKept time.Duration
	Forget                                   func(ctx context.Context, index uint64) error

	// Compacting is held during CompactLog, which changes raft's configuration for a moment.
	Compacting sync.Mutex
	forgotten  atomic.Uint64 // the index that Forget was last called with
	emptied    atomic.Uint64 // caches emptiedBy
	watermark  atomic.Pointer[cachedWatermark]
}
