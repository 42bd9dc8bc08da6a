package server

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// minGCInterval is how many bytes a node may allocate between two garbage collections, however small its heap.
	// Otherwise a node with a short list would collect many times a second while entries are written. With its face worker
	// and the recommended models, such a node should stay below 350 MB.
	minGCInterval = 48 << 20
	// maxGCPercent applies to a node that holds almost nothing.
	maxGCPercent = 800
	// minGCPercent applies to a long list. Its heap is mostly indexes that stay, and Go's default would double them.
	minGCPercent = 75
	// defaultGCPercent is Go's default.
	defaultGCPercent = 100
)

// tuneGC limits the garbage collector to one run per minGCInterval bytes, until ctx ends. The operator's GOGC takes
// precedence.
//
// Each collection sets the percentage for the next from the live heap that it found. A list that grows fast, as in a
// restore, thus never grows by a percentage that was meant for an empty list.
func tuneGC(ctx context.Context) {
	if os.Getenv("GOGC") != "" {
		return
	}
	last := defaultGCPercent
	tune := func() {
		sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(sample)
		if now := gcPercent(sample[0].Value.Uint64()); now != last {
			debug.SetGCPercent(now)
			last = now
		}
	}
	tune()
	afterEachGC(ctx, tune)
}

// afterEachGC calls f soon after every garbage collection, one call at a time, until ctx ends. It relies on the
// finalizer of an unreachable object.
func afterEachGC(ctx context.Context, f func()) {
	if ctx.Err() != nil {
		return
	}
	type sentinel struct{ _ *int } // The pointer keeps the allocator from batching the object with others.
	runtime.SetFinalizer(&sentinel{}, func(*sentinel) {
		f()
		afterEachGC(ctx, f)
	})
}

// gcPercent returns the GOGC value for a live heap size. It moves in steps, because each change briefly stops the
// program.
func gcPercent(live uint64) int {
	percent := minGCInterval * 100 / max(live, 1)
	return int(min(max(percent/25*25, minGCPercent), maxGCPercent))
}
