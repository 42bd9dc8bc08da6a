package audit

import (
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// chained gives events as a log would.
func chained(t testing.TB, n int) []watchlist.AuditEvent {
	t.Helper()
	out, prev := make([]watchlist.AuditEvent, n), genesis()
	for i := range out {
		out[i] = watchlist.AuditEvent{Seq: uint64(i + 1), Prev: prev, Time: int64(i), Kind: watchlist.AuditSearch, Operation: "match", Principal: "u1", Outcome: "ok", Reason: "lane 3", Entries: []watchlist.EntryID{"SEN-0192f0c1-0000-7000-8000-000000000001"}}
		b, err := Canonical(out[i])
		testkit.Must(t, err)
		prev = chain(prev, b)
	}
	return out
}

// TestOneEventIsProved: each event of a page is proved by itself, and no other event, place
// or proof passes for it.
func TestOneEventIsProved(t *testing.T) {
	for _, n := range []int{1, 2, 7, 8, 13} {
		events := chained(t, n+3)[3:]
		p, err := NewPage(events)
		testkit.Must(t, err)
		root, err := p.Root()
		testkit.Must(t, err)
		c := &watchlist.AuditCheckpoint{First: p.First, Last: p.Last(), Head: p.Head, Root: root}
		for _, ev := range events {
			b, err := Canonical(ev)
			testkit.Must(t, err)
			proof, err := p.Proof(ev.Seq)
			testkit.Must(t, err)
			x := Proved{Event: b, Seq: ev.Seq, Proof: proof}
			if err := x.Check(c); err != nil {
				t.Errorf("%d of %d: %v", ev.Seq, n, err)
			}
			for i := range b {
				b[i] ^= 1
				if x.Check(c) == nil {
					t.Errorf("%d of %d: byte %d changed", ev.Seq, n, i)
				}
				b[i] ^= 1
			}
			for _, y := range []Proved{{Event: b, Seq: ev.Seq + 1, Proof: proof}, {Event: b, Seq: c.First - 1, Proof: proof}, {Event: b, Seq: ev.Seq, Proof: append(proof[:len(proof):len(proof)], root)}} {
				if y.Check(c) == nil {
					t.Errorf("%d of %d passes for another", ev.Seq, n)
				}
			}
		}
	}
	broken := chained(t, 5)
	broken[2].Reason = "another"
	if _, err := NewPage(broken); err == nil {
		t.Error("a page of events that are not chained")
	}
}

// BenchmarkPage makes the tree of a full checkpoint.
func BenchmarkPage(b *testing.B) {
	events := chained(b, 8192)
	for b.Loop() {
		if _, err := NewPage(events); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/8192, "ns/event")
}
