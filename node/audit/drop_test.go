package audit

import (
	"context"
	"encoding/hex"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

func never(watchlist.AuditEvent) bool { return false }

// TestL5Retention: old events go by whole segments, nothing else does, and what is left is
// proved as before: after a restart, a drop that was cut short, and to an auditor who kept
// the last hash.
func TestL5Retention(t *testing.T) {
	dir, key := t.TempDir(), newKey(t)
	now := time.UnixMilli(1_000_000)
	reopen := func() *Log {
		l, err := Open(dir, Options{Sealer: key, Node: "n1", Logger: slog.New(slog.DiscardHandler), SegmentSize: 2000, Now: func() time.Time { return now }})
		testkit.Must(t, err)
		t.Cleanup(func() { l.Close() })
		return l
	}
	l := reopen()
	for i := 1; i <= 60; i++ {
		now = now.Add(time.Second) // event i is of second i
		if _, err := l.Append(context.Background(), event(i)); err != nil {
			t.Fatal(err)
		}
	}
	all, err := l.Read(0, 100)
	testkit.Must(t, err)
	second := func(i int) int64 { return 1_000_000 + int64(i)*1000 }

	if first, err := l.Drop(second(1), never); first != 1 || err != nil {
		t.Errorf("nothing is old: %d %v", first, err)
	}
	if first, err := l.Drop(second(40), func(e watchlist.AuditEvent) bool { return e.Seq == 2 }); first != 1 || err != nil {
		t.Errorf("an event is owed: %d %v", first, err)
	}
	before, err := segments(dir)
	testkit.Must(t, err)
	saved, err := os.ReadFile(segmentPath(dir, 1))
	testkit.Must(t, err)
	first, err := l.Drop(second(40), never)
	if err != nil || first < 20 || first > 40 {
		t.Fatalf("the first event kept is %d, %v", first, err)
	}
	if got, err := l.Read(0, 100); err != nil || len(got) != 60-int(first)+1 || got[0].Seq != first {
		t.Errorf("%d events, %v", len(got), err)
	}
	check := func(what string) {
		t.Helper()
		rep, err := Verify(dir, key)
		if err != nil || rep.First != first || rep.Events != 60 || rep.Before != hex.EncodeToString(all[first-1].Prev) || rep.Segments >= len(before) {
			t.Errorf("%s: %+v %v", what, rep, err)
		}
	}
	check("while it runs")
	testkit.Must(t, l.Close())
	// A power cut after the beginning was written and before all files were gone.
	testkit.Must(t, os.WriteFile(segmentPath(dir, 1), saved, 0o600))
	check("a drop cut short")
	l = reopen()
	if _, err := os.Stat(segmentPath(dir, 1)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the rest of a drop is still there: %v", err)
	}
	if again, err := l.Drop(second(1000), never); err != nil || again <= first || again > 60 {
		t.Errorf("the segment that is written stays: first is %d, %v", again, err)
	}
	testkit.Must(t, l.Close())

	// Who deletes a segment more, or the beginning, or changes it, is found out.
	firsts, err := segments(dir)
	testkit.Must(t, err)
	path := filepath.Join(dir, startName)
	good, err := os.ReadFile(path)
	testkit.Must(t, err)
	for name, damage := range map[string]func() error{
		"no beginning":      func() error { return os.Remove(path) },
		"changed beginning": func() error { b := append([]byte(nil), good...); b[len(b)/2]++; return os.WriteFile(path, b, 0o600) },
		"cut beginning":     func() error { return os.WriteFile(path, good[:5], 0o600) },
		"no first segment":  func() error { return os.Rename(segmentPath(dir, firsts[0]), filepath.Join(dir, "away")) },
	} {
		testkit.Must(t, damage())
		var bad *CorruptError
		if _, err := Verify(dir, key); !errors.As(err, &bad) {
			t.Errorf("%s: %v", name, err)
		}
		testkit.Must(t, os.WriteFile(path, good, 0o600))
		if err := os.Rename(filepath.Join(dir, "away"), segmentPath(dir, firsts[0])); err != nil && !errors.Is(err, os.ErrNotExist) {
			t.Fatal(err)
		}
	}
	if _, err := Verify(dir, key); err != nil {
		t.Errorf("all is back: %v", err)
	}
}

// TestOneWrongClock: an event that a wrong clock dated years ahead neither dates those that
// follow nor keeps them from being dropped in their time.
func TestOneWrongClock(t *testing.T) {
	right := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	now := right
	l, err := Open(t.TempDir(), Options{Sealer: newKey(t), Node: "n1", Logger: slog.New(slog.DiscardHandler), SegmentSize: 400, Now: func() time.Time { return now }})
	testkit.Must(t, err)
	t.Cleanup(func() { l.Close() })
	l.opt.Behind = func() bool { return now.Before(right) }
	for i, clock := range []time.Time{right, right.AddDate(10, 0, 0), right.Add(time.Minute), right.Add(time.Second), right.Add(time.Hour), right.AddDate(0, 1, 0), right.AddDate(0, 2, 0), right.AddDate(0, 2, 0)} {
		now = clock
		if _, err := l.Append(context.Background(), event(i)); err != nil {
			t.Fatal(err)
		}
	}
	all, err := l.Read(3, 3)
	if err != nil || len(all) != 3 {
		t.Fatal(err)
	}
	for i, want := range []time.Time{right.Add(time.Minute), right.Add(time.Minute), right.Add(time.Hour)} {
		if got := time.UnixMilli(all[i].Time); !got.Equal(want) {
			t.Errorf("event %d is of %s, want %s", i+3, got, want)
		}
	}
	now = right.AddDate(0, 0, -20)
	if _, err := l.Append(context.Background(), event(9)); err != nil {
		t.Fatal(err)
	}
	if last, err := l.Read(9, 1); err != nil || len(last) != 1 || last[0].Time != right.AddDate(0, 2, 0).UnixMilli() {
		t.Errorf("by a clock that is behind: %v, %v", last, err)
	}
	if first, err := l.Drop(right.AddDate(0, 0, 40).UnixMilli(), never); err != nil || first < 3 || first > 7 {
		t.Errorf("the first event kept is %d, %v", first, err)
	}
}
