package lifecycle

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func play(t *testing.T, w world, events string) world {
	return (&explorer{t: t, events: listEvents()}).open(w, events)
}

func TestConfirmationFallsWithItsBorrowedPhoto(t *testing.T) {
	for change, want := range map[string]State{"B lifted": Hit, "B mistaken": Voided, "B corrected": Voided} {
		w := newWorld(true)
		w.home.entries[1].Faces = []watchlist.Face{{ID: "face", Photo: "photo"}}
		w = play(t, w, "1 referred, 1A officer, 1A supervisor, "+change)
		if got := StateOf(w.home.findRecord(0, 0)); got != want {
			t.Fatalf("%s: %s, want %s", change, got, want)
		}
		if want == Voided {
			w = play(t, w, "1A officer, 1A supervisor")
		}
		if got := StateOf(w.home.findRecord(0, 0)); got != Hit {
			t.Errorf("%s: a new comparison gives %s", change, got)
		}
	}
}

// TestErrorCountsInAnyOrder: a restored home may hear of the error before the measure, and of both twice.
func TestErrorCountsInAnyOrder(t *testing.T) {
	post := play(t, newWorld(true), "2 referred, 2A officer, 2A supervisor, link, 2A arrested, 2A released, 2A in error")
	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		w := post
		for _, i := range slices.Concat(order, order) {
			w.take(&w.home, w.outbox[i])
		}
		a := w.home.findRecord(1, 0)
		if FindMeasure(a) != watchlist.MeasureArrested || len(a.Reviews) != 1 {
			t.Errorf("%v: %+v, %+v", order, a.FollowUps, a.Reviews)
		}
	}
}

func TestErrorDoesNotBringBackAnEarlierRelease(t *testing.T) {
	w := play(t, newWorld(false), "2 referred, link, 2A released, 2A reopened, 2A arrested on a word, 2A in error, link")
	if got := StateOf(w.home.findRecord(1, 0)); got != Referred {
		t.Errorf("he is %s", got)
	}
}
