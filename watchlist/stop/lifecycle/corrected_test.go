package lifecycle

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"vigie/watchlist"
)

// A partner without photos can tell no face from another, so it knows only what the owner says.
func TestTheOwnerVoidsExactlyTheRevisionsWithARemovedFace(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 3))
	for range 50 {
		e := newEntry()
		var history []watchlist.EntryChange
		for range 30 {
			old := e
			e = old.Clone()
			e.Revision++
			switch i := r.IntN(3*len(e.Faces) + 2); {
			case i < len(e.Faces):
				e.Faces = slices.Delete(e.Faces, i, i+1)
			case i%2 == 0:
				e.Faces = append(e.Faces, watchlist.Face{ID: fmt.Sprint(e.Revision)})
			default:
				e.Contact = fmt.Sprint(e.Revision)
			}
			if err := StampCorrected(e, old, func(watchlist.EntryID) ([]watchlist.EntryChange, error) { return history, nil }); err != nil {
				t.Fatal(err)
			}
			history = append(history, watchlist.EntryChange{Revision: e.Revision, Before: old})
			for _, c := range history {
				keepsFaces := keepsAll(e.Faces, c.Before.Faces, func(a, b watchlist.Face) bool { return a.ID == b.ID })
				if e.Corrected.Voids(c.Before.Revision) == keepsFaces {
					t.Fatalf("revision %d: %+v misjudges revision %d", e.Revision, e.Corrected, c.Before.Revision)
				}
			}
		}
	}
}

func TestUnmergeRemovesOnlyWhatTheDuplicateBrought(t *testing.T) {
	own, cousin, twin := newEntry(), newEntry(), newEntry()
	cousin.ID, cousin.Names[0].Full, cousin.Documents[0].Number = "SEN-2", "Landing SAMBOU", "B7654321"
	cousin.Births[0].From.Year, cousin.Faces[0] = 1990, watchlist.Face{ID: "2", Photo: "bb"}
	cousin.Parents.Mother, cousin.Facts, cousin.Offence, cousin.ExpiresAt = "Awa", "owns the boat", "forgery", 1<<61
	cousin.Warnings = []watchlist.SafetyWarning{watchlist.WarningArmed, watchlist.WarningViolent}
	twin.ID, twin.Warnings = "SEN-3", cousin.Warnings[:1]
	mistaken, _ := Merge(own, cousin)
	mistaken, _ = Merge(mistaken, twin)
	want, _ := Merge(own, twin)
	mistaken.Contact, want.Contact = "added since", "added since"
	if diff := cmp.Diff(want, Unmerge(mistaken, own, cousin, []*watchlist.Entry{twin}), cmpopts.EquateEmpty()); diff != "" {
		t.Error(diff)
	}
}

func TestARestoredLinkBringsAConfirmationThatArrivedMeanwhile(t *testing.T) {
	w := newWorld(true)
	setLink := func(person watchlist.EntryID) Stop {
		w.now += 10
		w.home.editEntry(1).Person = person
		return w.refreshStop(&w.home, 0)
	}
	w.refer(&w.home, 0, 0, "", false)
	w.refer(&w.home, 0, 1, "", true)
	w.now++
	w.giveVerdict(0, 0, 0, watchlist.VerdictConfirmed)
	w.now++
	delayed := watchlist.Finding{Encounter: w.home.findRecord(0, 0).Encounter, Step: w.makeStep(1, watchlist.VerdictConfirmed)}
	setLink("")
	w.take(&w.home, delayed)
	for _, l := range setLink(entryIDs[0]) {
		if StateOf(l.Record) != Hit {
			t.Errorf("the lead on %s is %s", l.Record.EntryID(), StateOf(l.Record))
		}
	}
}
