package gctune

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

const (
	// minGCInterval is how many bytes a node may allocate between two garbage collections, however small its heap.
	// Otherwise a node with a short list would collect many times a second while entries are written. With its face worker
	// and the recommended models, such a node should stay below 350 MB.
	minGCInterval = 48 << 20
	// maxGCPercent applies before the first collection, and to a node that holds almost nothing.
	maxGCPercent = 800
	// minGCPercent applies to a long list. Its heap is mostly indexes or rows that stay, and Go's default would double them.
	minGCPercent = 75
	// defaultGCPercent is Go's default.
	defaultGCPercent = 100
)

// collector holds the garbage collector's setting.
var collector = startTuner()

type tuner struct {
	// isOff means that the operator has set GOGC.
	isOff bool

	mu      sync.Mutex
	percent int
	isNode  bool
}

// startTuner lets the heap grow to 32 MB, in place of 4 MB, before the first collection.
func startTuner() *tuner {
	t := &tuner{isOff: os.Getenv("GOGC") != ""}
	t.set(maxGCPercent)
	afterEachGC(t.tune)
	return t
}

// TuneForNode limits the garbage collector to one run per minGCInterval bytes, from now on.
func TuneForNode() {
	collector.mu.Lock()
	collector.isNode = true
	collector.mu.Unlock()
	collector.tune()
}

// tune sets the percentage for the next collection. It follows the live heap that the last one found, so a list that
// grows fast, as in a restore, never grows by a percentage that was meant for an empty list.
func (t *tuner) tune() {
	t.mu.Lock()
	defer t.mu.Unlock()
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	percent := gcPercent(sample[0].Value.Uint64())
	if !t.isNode {
		percent = min(percent, defaultGCPercent) // A node's face workers must stay small.
	}
	t.set(percent)
}

func (t *tuner) set(percent int) {
	if !t.isOff && percent != t.percent {
		t.percent = percent
		debug.SetGCPercent(percent)
	}
}

// afterEachGC calls f soon after every garbage collection, one call at a time. It relies on the finalizer of an unreachable object.
func afterEachGC(f func()) {
	type sentinel struct{ _ *int } // The pointer keeps the allocator from batching the object with others.
	runtime.SetFinalizer(&sentinel{}, func(*sentinel) {
		f()
		afterEachGC(f)
	})
}

// gcPercent returns the GOGC value for a live heap size. It moves in steps, because each change briefly stops the
// program.
func gcPercent(live uint64) int {
	percent := minGCInterval * 100 / max(live, 1)
	return int(min(max(percent/25*25, minGCPercent), maxGCPercent))
}
