package audit

import (
	"bytes"
	"context"
	"os"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// full is an event with more fields than the first byte of a map can count.
func full() watchlist.AuditEvent {
	ev := event(1)
	ev.Post, ev.Purpose, ev.Reason, ev.Query = "Rosso", "border_check", "first line", "q1"
	ev.Evidence, ev.Index, ev.StateHash = []watchlist.EvidenceKind{watchlist.EvidenceFace}, 1<<40, "ab"
	ev.Models, ev.Threshold, ev.SecondThreshold = map[string]string{"face": "1", "a": "2"}, 0.001, 2.5
	ev.Subject, ev.Changes, ev.Reports = "u2", []string{"role=officer"}, []watchlist.ReportID{"r1"}
	ev.Suppressed, ev.Recipient, ev.Authority = []watchlist.EntryID{"SEN-2"}, "court", "customs"
	return ev
}

// TestEventsAreCanonical: events lie in the log in the bytes that everybody else computes
// from their content, whatever place the caller claimed for them.
func TestEventsAreCanonical(t *testing.T) {
	l := open(t, t.TempDir(), newKey(t), 0)
	claims := event(2)
	claims.Seq, claims.Prev, claims.Time = 7, []byte("x"), 1
	for i := range 300 {
		for _, ev := range []watchlist.AuditEvent{event(i), full(), {}, claims} {
			if _, err := l.Append(context.Background(), ev); err != nil {
				t.Fatal(err)
			}
		}
	}
	events, err := l.Read(1, MaxRead)
	if err != nil || len(events) != 1200 {
		t.Fatalf("%d events, %v", len(events), err)
	}
	page, err := NewPage(events) // hashes what it encodes anew
	testkit.Must(t, err)
	if _, head := l.Head(); !bytes.Equal(head, page.Head) {
		t.Error("the log's hash is not that of its events")
	}
}

// TestForeignSegment: a segment that is sound in itself, of another log under the same key.
func TestForeignSegment(t *testing.T) {
	key, dirs := newKey(t), []string{t.TempDir(), t.TempDir()}
	for i, who := range []string{"u1", "u2"} {
		l := open(t, dirs[i], key, 1000)
		for n := range 20 {
			ev := event(n)
			ev.Principal = who
			if _, err := l.Append(context.Background(), ev); err != nil {
				t.Fatal(err)
			}
		}
		testkit.Must(t, l.Close())
	}
	firsts, err := segments(dirs[0])
	if err != nil || len(firsts) < 3 {
		t.Fatal(firsts, err)
	}
	b, err := os.ReadFile(segmentPath(dirs[1], firsts[1]))
	testkit.Must(t, err)
	testkit.Must(t, os.WriteFile(segmentPath(dirs[0], firsts[1]), b, 0o600))
	if _, err := Verify(dirs[0], key); err == nil {
		t.Error("Verify does not notice it")
	}
	if _, err := Walk(dirs[0], key, nil); err == nil {
		t.Error("Walk does not notice it")
	}
}

func BenchmarkVerify(b *testing.B) {
	dir, key := b.TempDir(), newKey(b)
	fill(b, dir, key, 100_000, 5000)
	for b.Loop() {
		if _, err := Verify(dir, key); err != nil {
			b.Fatal(err)
		}
	}
}
