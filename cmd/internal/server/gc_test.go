package server

import (
	"context"
	"runtime"
	"runtime/debug"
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
	t.Setenv("GOGC", "")
	before := debug.SetGCPercent(defaultGCPercent)
	defer debug.SetGCPercent(before)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	tuneGC(ctx)
	now := func() int {
		p := debug.SetGCPercent(defaultGCPercent)
		debug.SetGCPercent(p)
		return p
	}
	if first := now(); first > maxGCPercent {
		t.Errorf("%d%% before the first collection, want at most %d%%", first, maxGCPercent)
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
	until("small heap", func(p int) bool { return p > defaultGCPercent })
	held := make([]byte, 2*minGCInterval)
	until("large heap", func(p int) bool { return p == minGCPercent })
	runtime.KeepAlive(held)
	held = nil
	until("small again", func(p int) bool { return p > defaultGCPercent })
}
