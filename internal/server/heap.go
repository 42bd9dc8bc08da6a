package server

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// calmHeap is how much a node may allocate between two garbage collections, however
	// little it holds: a young or small list would be searched through for garbage many
	// times a second while entries are written. With its face worker such a node stays
	// below 300 MB (benchmarks/RESULTS.md, core).
	calmHeap = 128 << 20
	// mostPercent is for a node that holds nearly nothing.
	mostPercent = 800
	// usualPercent is Go's own.
	usualPercent = 100
)

// calmCollector lets the garbage collector run once per calmHeap bytes at most, until
// ctx ends. The operator's GOGC has precedence.
//
// What is right depends on how much the last collection found alive. So each decides
// about the next: a list that grows fast, as in a restore, must not grow by a percentage
// that was meant for an empty one.
func calmCollector(ctx context.Context) {
	if os.Getenv("GOGC") != "" {
		return
	}
	// The first collection comes when Go's smallest heap, 4 MiB, has grown by so much.
	last := calmHeap / (4 << 20) * 100
	debug.SetGCPercent(last)
	tune := func() {
		sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(sample)
		if now := collectorPercent(sample[0].Value.Uint64()); now != last {
			debug.SetGCPercent(now)
			last = now
		}
	}
	afterCollection(ctx, tune)
}

// afterCollection calls f soon after every garbage collection until ctx ends, one call
// at a time: an object that nobody holds is found by each.
func afterCollection(ctx context.Context, f func()) {
	if ctx.Err() != nil {
		return
	}
	type nobodys struct{ _ *int } // a pointer, so that it shares its memory with nothing
	runtime.SetFinalizer(&nobodys{}, func(*nobodys) {
		f()
		afterCollection(ctx, f)
	})
}

// collectorPercent is the GOGC for so many live bytes, in steps, since each change stops
// the program for a moment.
func collectorPercent(live uint64) int {
	percent := calmHeap * 100 / max(live, 1)
	return int(min(max(percent/50*50, usualPercent), mostPercent))
}
