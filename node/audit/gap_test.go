package audit

import (
	"bytes"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// twins are a closed log of twenty events in several segments, and an open, sound copy of it.
type twins struct {
	*testing.T
	dir   string
	key   *seal.Key
	sound *Log
}

func newTwins(t *testing.T) twins {
	w := twins{T: t, dir: t.TempDir(), key: newKey(t)}
	fill(t, w.dir, w.key, 1000, 20)
	other := t.TempDir()
	w.check(os.CopyFS(other, os.DirFS(w.dir)))
	w.sound = open(t, other, w.key, 1000)
	return w
}

func (w twins) check(err error) {
	w.Helper()
	testkit.Must(w, err)
}

func (w twins) openDamaged() *Log {
	l, err := Open(w.dir, Options{Sealer: w.key, Logger: slog.New(slog.DiscardHandler), SegmentSize: 1000, PassesDamage: true})
	w.check(err)
	w.Cleanup(func() { l.Close() })
	return l
}

func (w twins) flip(segment uint64, beforeEnd int) (damaged []byte) {
	damaged, err := os.ReadFile(segmentPath(w.dir, segment))
	w.check(err)
	damaged[len(damaged)-beforeEnd] ^= 1
	w.check(os.WriteFile(segmentPath(w.dir, segment), damaged, 0o600))
	return damaged
}

// countLost fails unless each of the twenty events is the true one or a placeholder.
func (w twins) countLost(l *Log) (lost int) {
	w.Helper()
	got, err := l.ReadCanonical(1, 20, math.MaxInt)
	w.check(err)
	want, err := w.sound.ReadCanonical(1, 20, math.MaxInt)
	w.check(err)
	for i := range want {
		if IsPlaceholder(got[i]) {
			lost++
		} else if !bytes.Equal(got[i], want[i]) {
			w.Fatalf("event %d is another", i+1)
		}
	}
	return lost
}

// mend fills the gaps two events at a time.
func (w twins) mend(l *Log) {
	for range 20 {
		for _, g := range l.Gaps() {
			events, err := w.sound.ReadBackward(g.First, min(g.Last, 20), 200)
			w.check(err)
			_, err = l.Mend(g.Last, events)
			w.check(err)
		}
	}
}

func TestFlippedByteCostsOneEventAtMost(t *testing.T) {
	w := newTwins(t)
	_, missed, err := flipEachByte(w.dir, func(string) bool {
		l, _, err := openForReading(w.dir, w.key)
		w.check(err)
		lost := w.countLost(l)
		return lost <= 1 && len(l.Gaps()) == lost
	})
	if err != nil || missed > 0 {
		t.Errorf("%d changes cost more than their event, or were not noted: %v", missed, err)
	}
}

func TestDamagedLogGoesOnAndIsMended(t *testing.T) {
	for _, change := range listFalsifications() {
		t.Run(change.Name, func(t *testing.T) {
			w := newTwins(t)
			w.check(change.Do(w.dir))
			var l *Log
			for start := range 2 {
				l = w.openDamaged()
				seq, err := l.Append(t.Context(), event(0))
				w.check(err)
				if _, err := Verify(w.dir, w.key); seq <= 20 || !isDamage(err) {
					t.Fatalf("start %d hides the damage: event %d, %v", start, seq, err)
				}
				w.check(l.Close())
			}
			l = w.openDamaged()
			w.check(l.Scrub(t.Context()))
			w.mend(l)
			_, err := l.Verify()
			staysInDoubt := change.Name == "head gone"
			if lost := w.countLost(l); lost > 0 || (err != nil) != staysInDoubt {
				t.Errorf("after mending, %d events are lost: %v", lost, err)
			}
		})
	}
}

func TestMendTakesOnlyTheTrueEvents(t *testing.T) {
	w := newTwins(t)
	w.check(os.Remove(segmentPath(w.dir, 1)))
	l := w.openDamaged()
	lost := w.countLost(l)
	last := l.Gaps()[0].Last
	events, err := w.sound.ReadBackward(1, last, 1<<20)
	w.check(err)
	events[1] = bytes.Replace(events[1], []byte("SEN-1"), []byte("SEN-2"), 1)
	if mended, err := l.Mend(last, events); err != nil || mended != 1 || w.countLost(l) != lost-1 {
		t.Errorf("%d events were taken: %v", mended, err)
	}
}

func TestGapOutlivesRotationUntilItExpires(t *testing.T) {
	w := newTwins(t)
	damaged := w.flip(1, 200)
	l := w.openDamaged()
	renewed, err := w.key.Renewed()
	w.check(err)
	w.key.Become(renewed)
	w.check(l.Reseal(t.Context(), event(0), w.key.Current, func(int) {}))
	alone, err := w.key.Alone()
	w.check(err)
	if _, err := Verify(w.dir, alone); FindGap(err) == nil || len(ListDamage(err)) != 1 || w.countLost(l) != 1 {
		t.Errorf("after the rotation: %v", err)
	}
	aside, _ := filepath.Glob(filepath.Join(w.dir, "*"+damagedSuffix))
	if kept, err := os.ReadFile(aside[0]); err != nil || !bytes.Equal(kept, damaged) {
		t.Errorf("the damaged bytes are not kept: %v", err)
	}

	_, err = l.Drop(math.MaxInt64, func(watchlist.AuditEvent) bool { return false })
	w.check(err)
	if _, err := os.Stat(aside[0]); err == nil || len(l.Gaps()) > 0 {
		t.Error("the gap outlives its segment")
	}
	w.check(l.Close())
	w.check(os.Remove(filepath.Join(w.dir, startName)))
	_, err = w.openDamaged().Verify()
	w.check(err)
}

func TestNeighboursOfAGapAreFoundAndProved(t *testing.T) {
	w := newTwins(t)
	l := w.openDamaged()
	root, head, err := l.HashRange(1, 20)
	w.check(err)
	c := &watchlist.AuditCheckpoint{First: 1, Last: 20, Root: root, Head: head}
	w.check(l.KeepLeaves(c))
	w.check(l.UpdateIndex(t.Context()))
	w.flip(1, 200)
	var seqs []uint64
	gaps := 0
	for e, err := range l.Find(t.Context(), 1, 20, ByEntry("SEN-1")) {
		if FindGap(err) != nil {
			gaps++
			continue
		}
		w.check(err)
		seqs = append(seqs, e.Seq)
	}
	slices.Sort(seqs)
	proved, err := l.Prove(c, seqs, func(*watchlist.AuditEvent) bool { return false })
	if err != nil || len(proved) != 19 || gaps != 1 {
		t.Errorf("%d events proved, %d gaps: %v", len(proved), gaps, err)
	}
}
