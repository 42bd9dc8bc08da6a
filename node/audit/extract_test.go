package audit

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestExcerpt: an event is proved without showing what it says of others, and a log that was
// changed is found out also when nothing of it is wanted.
func TestExcerpt(t *testing.T) {
	l := open(t, t.TempDir(), plainSealer{}, 0)
	defer l.Close()
	for i := range 9 {
		ev := event(i + 1)
		ev.Entries = append(ev.Entries, "SEN-other")
		if _, err := l.Append(context.Background(), ev); err != nil {
			t.Fatal(err)
		}
	}
	events, err := l.Read(2, 7)
	testkit.Must(t, err)
	p, err := NewPage(events)
	testkit.Must(t, err)
	root, _ := p.Root()
	c := &watchlist.AuditCheckpoint{Number: 1, First: 2, Last: 8, Root: root}
	got, err := l.Extract(c, func(e *watchlist.AuditEvent) bool { return e.Seq >= 3 && e.Seq <= 5 }, func(e *watchlist.AuditEvent) bool {
		e.Entries = e.Entries[:1]
		return e.Seq == 4
	})
	if err != nil || len(got) != 3 {
		t.Fatalf("%d events, %v", len(got), err)
	}
	for i, x := range got {
		ev, err := x.Open()
		if err = errors.Join(err, x.Check(c)); err != nil || ev.Seq != uint64(i+3) {
			t.Errorf("event %d: %v", x.Seq, err)
		}
		// The one before the excerpt would give its chain hash away.
		if excerpt := x.Seq < 5; excerpt != (x.Leaf != nil) || excerpt && ev.Prev != nil {
			t.Errorf("event %d: excerpt %t, chained to %x", x.Seq, x.Leaf != nil, ev.Prev)
		}
	}
	if strings.Contains(string(got[1].Event), "SEN-other") {
		t.Error("the excerpt names somebody else")
	}
	c.Root = append([]byte{1}, root[1:]...)
	nothing := func(*watchlist.AuditEvent) bool { return false }
	var damage *CorruptError
	if _, err := l.Extract(c, nothing, nothing); !errors.As(err, &damage) {
		t.Errorf("another root: %v", err)
	}
	c.Root, c.Last = root, 12
	if _, err := l.Extract(c, nothing, nothing); !errors.As(err, &damage) {
		t.Errorf("a log that is too short: %v", err)
	}
}

// BenchmarkExtract looks for nothing in a full checkpoint, as for most of the time since a hit.
func BenchmarkExtract(b *testing.B) {
	l := open(b, b.TempDir(), newKey(b), 0)
	defer l.Close()
	const n = 8192
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() {
			if _, err := l.Append(context.Background(), event(i)); err != nil {
				b.Error(err)
			}
		})
	}
	wg.Wait()
	events, err := l.Read(1, n)
	if err != nil {
		b.Fatal(err)
	}
	p, err := NewPage(events)
	if err != nil {
		b.Fatal(err)
	}
	root, err := p.Root()
	if err != nil {
		b.Fatal(err)
	}
	c := &watchlist.AuditCheckpoint{First: 1, Last: n, Root: root}
	nothing := func(*watchlist.AuditEvent) bool { return false }
	for b.Loop() {
		if _, err := l.Extract(c, nothing, nothing); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/n, "ns/event")
}
