package gctune

import (
	"runtime"
	"runtime/metrics"
	"testing"
	"time"
)

func TestCollectorPercent(t *testing.T) {
	for live, want := range map[uint64]int{0: 800, 6 << 20: 800, 16 << 20: 300, 32 << 20: 150, 40 << 20: 100, 4 << 30: 75} {
		if got := gcPercent(live); got != want {
			t.Errorf("%d live bytes: %d%%, want %d%%", live, got, want)
		}
	}
}

// TestCollectorFollowsTheHeap: a heap that grows is collected at the least percentage from
// the next collection on, and one that is small again is not.
func TestCollectorFollowsTheHeap(t *testing.T) {
	collector.mu.Lock()
	collector.isOff, collector.isNode = false, false // The test tools may have set GOGC.
	collector.set(maxGCPercent)
	collector.mu.Unlock()
	now := func() int {
		sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(sample)
		return int(sample[0].Value.Uint64())
	}
	until := func(what string, ok func(int) bool) {
		t.Helper()
		for range 500 {
			runtime.GC()
			if ok(now()) {
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
		t.Fatalf("%s: still %d%%", what, now())
	}
	until("a command", func(p int) bool { return p == defaultGCPercent })
	TuneForNode()
	until("small heap", func(p int) bool { return p > defaultGCPercent })
	held := make([]byte, 2*minGCInterval)
	until("large heap", func(p int) bool { return p == minGCPercent })
	runtime.KeepAlive(held)
	held = nil
	until("small again", func(p int) bool { return p > defaultGCPercent })
}
