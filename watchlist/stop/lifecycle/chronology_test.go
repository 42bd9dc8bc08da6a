package lifecycle

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

// playAtPost returns the outbox of an edge post at which the acts happen, one after the other. An act is a measure, or a verdict
// behind the first letter of a role.
func playAtPost(t *testing.T, acts string) []watchlist.Finding {
	w := newWorld(false)
	w.post = w.home
	for act := range strings.FieldsSeq(acts) {
		w.now += 10
		f := watchlist.Finding{Encounter: watchlist.Encounter{Query: "q", Entry: entryIDs[0], Revision: 1, By: "kidira/officer", At: 1}}
		if role, verdict, ok := strings.Cut(act, ":"); ok {
			f.Step = w.makeStep(strings.Index("os", role), watchlist.Verdict(verdict))
			f.Step.By = "kidira/" + f.Step.By
		} else {
			f.Measure = &watchlist.FollowUp{ID: fmt.Sprint(w.now), Measure: watchlist.Measure(act), By: "kidira/supervisor", At: w.now}
		}
		if !w.take(&w.post, f) {
			t.Fatalf("the post refuses %s", act)
		}
	}
	return w.outbox
}

func deliver(findings ...watchlist.Finding) *world {
	w := newWorld(false)
	w.now = 1000
	for _, f := range findings {
		w.now++
		w.take(&w.home, f)
	}
	return &w
}

func describeCustody(w *world) string {
	a := &w.home.records[0]
	var measures []watchlist.Measure
	for _, m := range a.FollowUps {
		measures = append(measures, m.Measure)
	}
	return fmt.Sprintln(StateOf(a), a.Status, IsHeld(a), len(a.Steps), measures)
}

const makeHit = "o:possible o:confirmed s:confirmed "

func TestOrderOfArrivalChangesNothing(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for _, acts := range []string{
		"o:possible released", makeHit + "arrested", makeHit + "arrested released", makeHit + "arrested handed_over",
		makeHit + "arrested handed_over released", makeHit + "arrested released arrested",
	} {
		outbox := playAtPost(t, acts)
		want := describeCustody(deliver(outbox...))
		for range 200 {
			r.Shuffle(len(outbox), func(i, j int) { outbox[i], outbox[j] = outbox[j], outbox[i] })
			w := deliver(outbox...)
			if got := describeCustody(w); got != want || w.home.records[0].Conflict != "" {
				t.Fatalf("%s: %swant %s%+v", acts, got, want, w.home.records[0])
			}
		}
	}
}

func TestAPostsFactsCountInItsSequenceWhateverItsClock(t *testing.T) {
	r := rand.New(rand.NewPCG(2, 2))
	for _, acts := range []string{makeHit + "arrested released", makeHit + "arrested handed_over released", makeHit + "released arrested"} {
		for clock, at := range map[string]int64{"slow": 5, "fast": 1 << 40} {
			want, outbox := describeCustody(deliver(playAtPost(t, acts)...)), playAtPost(t, acts)
			var kept watchlist.Adjudication
			for _, f := range outbox {
				next := Stop{{Record: &kept}}.NumberNext("kidira-1", at)
				kept.Steps = append(kept.Steps, watchlist.VerdictStep{Sequence: next})
				if f.Step != nil {
					f.Step.At, f.Step.Sequence = at, next
				} else {
					f.Measure.At, f.Measure.Sequence = at, next
				}
			}
			for range 200 {
				r.Shuffle(len(outbox), func(i, j int) { outbox[i], outbox[j] = outbox[j], outbox[i] })
				if got := describeCustody(deliver(outbox...)); got != want {
					t.Fatalf("%s with a %s clock: %swant %s", acts, clock, got, want)
				}
			}
		}
	}
}

// A restored home first gets what was pending, and then everything.
func TestChangeOfMindOutlivesARestore(t *testing.T) {
	for _, acts := range []string{
		makeHit + "arrested s:possible s:not_same_person",
		makeHit + "arrested s:possible s:not_same_person released",
		"o:possible s:not_same_person s:possible o:confirmed s:confirmed arrested",
		"o:possible released s:possible",
	} {
		outbox := playAtPost(t, acts)
		want := describeCustody(deliver(outbox...))
		for backedUp := range outbox {
			for pending := backedUp; pending < len(outbox); pending++ {
				w := deliver(slices.Concat(outbox[:backedUp], outbox[pending:], outbox)...)
				// Verdicts that met the backup's opposite decision may have to be given again. The record then says so.
				a := &w.home.records[0]
				asks := a.Conflict != "" && (a.Status == watchlist.VerdictPossible || FindAttention(a, w.now) != "")
				if got := describeCustody(w); got != want && !asks {
					t.Errorf("%s, backup at %d, pending from %d: %swant %s", acts, backedUp, pending, got, want)
				}
			}
		}
	}
}

func TestPrisonerWithoutVerdictsIsComparedOrReleased(t *testing.T) {
	w := deliver(playAtPost(t, makeHit+"arrested")[3])
	a := &w.home.records[0]
	if StateOf(a) != Referred || !IsHeld(a) || !IsAtPost(a) || !takesRelease(a) || a.Conflict != watchlist.ConflictMissing {
		t.Errorf("%s: %+v", StateOf(a), a)
	}
}

func TestCentreAndPostHearOfOppositeMeasures(t *testing.T) {
	outbox := playAtPost(t, makeHit+"arrested")
	w := deliver(outbox[:3]...)
	stop := w.readStop(&w.home, w.home.records[0], "")
	stop.TakeMeasure(watchlist.FollowUp{Measure: watchlist.MeasureReleased, By: "centre", At: w.now})
	w.home.store(stop)
	if got := stop.DateNext(5); got != w.now {
		t.Errorf("a post with a slow clock dates its next measure %d, before the release", got)
	}
	w.now++
	w.take(&w.home, outbox[3])
	if a := &w.home.records[0]; IsHeld(a) || FindAttention(a, w.now) != watchlist.AttentionConflict {
		t.Errorf("%+v", a)
	}
}
