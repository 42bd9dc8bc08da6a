package regionalbench

import (
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
)

const (
	// An idle post asks every 50 seconds. The count begins halfway between two questions, so that both posts ask equally often.
	settleFor = 25 * time.Second
	countFor  = 5 * time.Minute
	// maxIdleRatio is the goal for this tree's idle traffic, as a multiple of the last release's.
	maxIdleRatio = 1.2
)

// BenchmarkIdle runs a home and a post of this tree beside a home and a post of the last release.
func BenchmarkIdle(b *testing.B) {
	current := startHome(b, clustertest.Options{Binary: needPath(b, "VIGIE_BINARY")})
	released := startHome(b, clustertest.Options{Binary: needPath(b, "VIGIE_LAST_RELEASE")})
	pairs := []*pair{current, released}
	for _, p := range pairs {
		p.startPost(0, map[string]string{})
	}
	for _, p := range pairs {
		// The entry makes both posts ask at the same moment, and the decoy gives the mark of the notes its full length.
		var entry struct{ ID string }
		p.call(p.home, "POST", "/v1/entries", benchmarks.MakeEntry("Zerbinetta Wxohalt", nil, ""), &entry)
		p.call(p.home, "POST", "/v1/canaries", map[string]any{"entry_id": entry.ID, "reason": "benchmark"}, nil)
	}
	time.Sleep(settleFor)
	for _, p := range pairs {
		p.bytes.Store(0)
	}
	firstIndex, firstIndexReleased := readIndex(current), readIndex(released)
	time.Sleep(countFor)
	now, before := float64(current.bytes.Load()), float64(released.bytes.Load())
	b.ReportMetric(now, "B")
	b.ReportMetric(before, "B-released")
	b.ReportMetric(now/before, "ratio")
	b.ReportMetric(readIndex(current)-firstIndex, "writes")
	b.ReportMetric(readIndex(released)-firstIndexReleased, "writes-released")
	if now == 0 || now > maxIdleRatio*before {
		b.Errorf("an idle post has exchanged %.0f bytes, and one of the last release %.0f", now, before)
	}
}

// readIndex returns the raft index of a pair's home.
func readIndex(p *pair) float64 {
	var status struct {
		Index float64 `json:"applied_index"`
	}
	p.call(p.home, "GET", "/v1/cluster", nil, &status)
	return status.Index
}
