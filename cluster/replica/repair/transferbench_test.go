package repair

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
)

// BenchmarkFetch brings a state to a new node, with its registry but without a network.
func BenchmarkFetch(b *testing.B) {
	const entries = 5000
	h := newHolder(b)
	h.write(7, upTo(entries)...)
	b.ReportAllocs()
	for b.Loop() {
		j := newJoiner(b)
		reg, err := registry.Open(filepath.Join(b.TempDir(), "registry.db"), j.node)
		if err != nil {
			b.Fatal(err)
		}
		f, err := NewFetcher(FetcherOptions{Dir: j.dir, Node: j.node, Cluster: j.cluster, Peers: newLink(h), Registry: reg, Logger: slog.New(slog.DiscardHandler)})
		if err != nil {
			b.Fatal(err)
		}
		st, err := f.Fetch(b.Context(), func() uint64 { return 1 })
		if err != nil {
			b.Fatal(err)
		}
		if err := errors.Join(reg.Adopt(st.Next), st.Snapshot.Cancel(), f.Clear(), reg.Close()); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N)/entries, "us/entry")
}
