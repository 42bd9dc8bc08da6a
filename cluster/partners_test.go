package cluster_test

import (
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster"
)

// TestPartnerClock: a cluster of one node judges a partner's dates by its own clock, as it
// stamps its own records by it; a clock that contradicts the last record judges nothing.
func TestPartnerClock(t *testing.T) {
	t.Parallel()
	var off atomic.Int64
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(off.Load())) }
	})
	n := c.leader().node.Cluster.Clock
	if now, trusted := n.TrustedTime(); !trusted || time.Since(time.UnixMilli(now)).Abs() > time.Minute {
		t.Errorf("%d, trusted %v", now, trusted)
	}
	off.Store(int64(-56 * 365 * day))
	if now, trusted := n.TrustedTime(); trusted || time.Since(time.UnixMilli(now)).Abs() > time.Minute {
		t.Errorf("a dead battery: %d, trusted %v", now, trusted)
	}
}
