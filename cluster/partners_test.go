package cluster

import (
	"sync/atomic"
	"testing"
	"time"
)

// TestPartnerClock: a cluster of one node judges a partner's dates by its own clock, as it
// stamps its own records by it; a clock that contradicts the last record judges nothing.
func TestPartnerClock(t *testing.T) {
	t.Parallel()
	var off atomic.Int64
	c := newCluster(t, 1, func(cfg *Config) { cfg.Now = func() time.Time { return time.Now().Add(time.Duration(off.Load())) } })
	n := feeds{c.leader().node}
	if now, trusted := n.Clock(); !trusted || time.Since(time.UnixMilli(now)).Abs() > time.Minute {
		t.Errorf("%d, trusted %v", now, trusted)
	}
	off.Store(int64(-56 * 365 * day))
	if now, trusted := n.Clock(); trusted || time.Since(time.UnixMilli(now)).Abs() > time.Minute {
		t.Errorf("a dead battery: %d, trusted %v", now, trusted)
	}
}
