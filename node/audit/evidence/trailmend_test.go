package evidence

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/node/audit"
	"vigie/node/audit/tamper"
)

// settle sends until the post has nothing left to do, and returns how many events the post and the home lack.
func (w *world) settle() (atPost, atHome uint64) {
	w.check(w.log.Scrub(w.Context()))
	for range 100 {
		w.check(w.uplink.sendNext(w.Context(), w.send))
	}
	copies := w.home.List()
	if w.uplink.IsDue() || len(copies) != 1 || copies[0].Count() != w.log.Count() {
		w.Fatalf("the home has %d copies, and %d events of %d", len(copies), copies[0].Count(), w.log.Count())
	}
	countLost := func(l *audit.Log) (lost uint64) {
		_, err := l.Verify()
		for _, damage := range audit.ListDamage(err) {
			lost += damage.Gap.Last + 1 - damage.Gap.First
		}
		return lost
	}
	return countLost(w.log), countLost(copies[0].Log)
}

func (w *world) removeSegment(dir string, n int) {
	files, err := tamper.Segments(dir)
	w.check(err)
	w.check(os.Remove(files[n]))
}

func TestGapAtAPostHoldsNothingBack(t *testing.T) {
	// The second segment is lost. The home holds none of it, its beginning, or all of it.
	for _, sent := range []uint64{1, 60, 120} {
		w := newWorld(t)
		w.search(int(sent))
		w.expect(1, sent, 0)
		w.search(150 - int(sent))
		gone := w.log.Parts()[1]
		w.check(w.log.Close())
		w.removeSegment(w.dir, 1)
		w.startPost(w.dir)
		atPost, atHome := w.settle()
		want := gone.Last - min(gone.Last, max(sent, gone.First-1))
		if isMended := want == 0; atHome != want || (atPost == 0) != isMended || (w.incidents == 0) != isMended {
			t.Errorf("%d sent, %v gone: the post lacks %d, the home %d, with %d incidents", sent, gone, atPost, atHome, w.incidents)
		}
	}
}

func TestPostMendsItsHomesCopy(t *testing.T) {
	w := newWorld(t)
	w.search(600)
	w.expect(1, 600, 0)
	for range 2 {
		c := w.home.List()[0]
		w.removeSegment(filepath.Join(w.home.Dir, c.nameFolder()), 0)
		w.check(c.Scrub(t.Context()))
		w.search(1)
		if _, atHome := w.settle(); atHome > 0 || len(w.losses) == 0 {
			t.Errorf("the home lacks %d events, and has reported %v", atHome, w.losses)
		}
	}
}
