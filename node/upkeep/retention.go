package upkeep

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/config"
	"vigie/node/list"
)

// Retention erases records and purges their traces. Set every exported field first; it is then safe for concurrent use.
type Retention struct {
	Cluster     *cluster.Node
	Log         *slog.Logger
	Audit       *audit.Log
	AuditCopies *evidence.TrailStore
	Provisional *list.Provisional
	// The fields below are those of node.Options. The functions may be nil.
	Periods    func() config.Retention
	IsInDoubt  func() bool
	EraseEvery time.Duration
	Forget     func(ctx context.Context, index uint64) error

	// Compacting is held during CompactLog, which changes raft's configuration for a moment.
	Compacting sync.Mutex
	forgotten  atomic.Uint64 // the index that Forget was last called with
	emptied    atomic.Uint64 // caches emptiedBy
	watermark  atomic.Pointer[cachedWatermark]
}

// readPeriods returns the periods that count without a person's word. A period of 0 is for ever.
func (s *Retention) readPeriods() config.Retention {
	if s.Periods == nil || s.IsInDoubt != nil && s.IsInDoubt() {
		return config.Retention{}
	}
	return s.Periods()
}
