package replica

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestAnImportIsFollowedByOneSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var bytes, snapshots atomic.Int64
		go watchLogSize(t.Context(), bytes.Load, func(int64) bool { return snapshots.Add(1) > 0 })
		for _, phase := range []struct{ perSecond, want int64 }{{1000, 0}, {longLogBytes / 4, 0}, {1000, 1}, {0, 1}} {
			for range 20 {
				bytes.Add(phase.perSecond)
				time.Sleep(time.Second)
			}
			if got := snapshots.Load(); got != phase.want {
				t.Errorf("at %d bytes a second: %d snapshots, want %d", phase.perSecond, got, phase.want)
			}
		}
	})
}
