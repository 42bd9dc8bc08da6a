package edition

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"unique"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

func draw[T any](rng *rand.Rand, values ...T) T { return values[rng.IntN(len(values))] }

// drawEntry returns a person from so few values that many have something in common.
func drawEntry(rng *rand.Rand) *watchlist.Entry {
	e := &watchlist.Entry{Revision: 1, Creation: &watchlist.Creation{}}
	given, surname := draw(rng, "Ali", "Aly", "Awa", "Omar", "Modou", "Fatou"), fmt.Sprintf("Cissokh%c", 'a'+rng.IntN(12))
	e.Names = []watchlist.Name{{Full: draw(rng, given+" "+surname, surname+", "+given)}}
	born := watchlist.PartialDate{Year: 1950 + rng.IntN(40), Month: 3, Day: 1 + rng.IntN(3)}
	e.Births = draw(rng, nil, []watchlist.Birth{{From: born}}, []watchlist.Birth{{From: watchlist.PartialDate{Year: born.Year}}})
	e.Documents = draw(rng, nil, []watchlist.Document{{Number: fmt.Sprint("A012", 3000+rng.IntN(300))}})
	e.CaseReference = fmt.Sprintf(draw(rng, "%04d", "R-%d"), rng.IntN(80))
	return e
}

// drawLine returns a row about an entry's person, in which something may be corrected or retyped.
func drawLine(rng *rand.Rand, e *watchlist.Entry) listfile.Identity {
	line, other := listfile.IdentityOf(e), listfile.IdentityOf(drawEntry(rng))
	line.OwnCase, line.State = rng.IntN(4) > 0, draw(rng, listfile.LineWanted, listfile.LineWanted, listfile.LineClosed)
	switch rng.IntN(8) {
	case 0:
		line.Name = other.Name
	case 1:
		line.Birth = other.Birth
	case 2:
		line.Name, line.Documents = line.Name+"h", nil
	case 3:
		line.CaseReference = other.CaseReference
	case 4:
		line.CaseReference = line.CaseReference[2:]
	}
	return line
}

// sift returns the entries that a sieve takes, in their order.
func sift(s *Sieve, entries []*watchlist.Entry) (stored []*Stored) {
	isTaken := map[*watchlist.Entry]bool{}
	for needsMore := true; needsMore; needsMore = s.Learn(stored) {
		stored = nil
		for _, e := range entries {
			if isTaken[e] = isTaken[e] || s.Takes(unique.Make(DescribeMaking(e)), HashKeys(e)); isTaken[e] {
				stored = append(stored, Summarise(e, nil)...)
			}
		}
	}
	return stored
}

func TestSieveChangesNoRecognition(t *testing.T) {
	lists := []string{"", "named", "other", "file #1", "file #2"}
	read, listed := 0, 0
	for seed := range uint64(600) {
		rng := rand.New(rand.NewPCG(seed, 0))
		var entries []*watchlist.Entry
		var all []*Stored
		sizes := map[string]int{}
		for batch := range 6 {
			list, isTyped := draw(rng, lists...), rng.IntN(6) == 0
			for range draw(rng, 1, 3, 5, 25) {
				e := drawEntry(rng)
				e.ID = watchlist.EntryID(fmt.Sprintf("SEN-%03d", len(entries)))
				if list != "" {
					e.Source = watchlist.Source{Format: watchlist.SourceOffice, ID: list}
					sizes[list]++
				}
				if !isTyped {
					e.Creation.Batch = watchlist.BatchID(fmt.Sprint(batch))
				}
				entries, all = append(entries, e), append(all, Summarise(e, nil)...)
			}
		}
		var file []listfile.Identity
		for _, e := range entries[rng.IntN(len(entries)):] {
			if len(file) == 0 || rng.IntN(5) > 0 && len(file) < 4 {
				file = append(file, drawLine(rng, e))
				file[len(file)-1].Line = len(file)
			}
		}
		name, isExcerpt := draw(rng, lists...), rng.IntN(2) == 0
		nobody := takenoff.NewIndex(nil, watchlist.Origin{}, watchlist.Source{})
		wantMatches, wantGone := Recognise(slices.Clone(file), all, nobody, name, isExcerpt)
		some := sift(NewSieve(file, name, isExcerpt), entries)
		matches, gone := Recognise(slices.Clone(file), some, nobody, name, isExcerpt)
		if !slices.Equal(matches, wantMatches) || !reflect.DeepEqual(gone, wantGone) {
			t.Fatalf("seed %d: %+v and %d gone, want %+v and %d", seed, matches, len(gone), wantMatches, len(wantGone))
		}
		proposed := ProposeList(file, sift(NewSieve(file, "", true), entries), sizes, "file")
		if want := ProposeList(file, all, sizes, "file"); proposed != want {
			t.Fatalf("seed %d: %+v is proposed, want %+v", seed, proposed, want)
		}
		read, listed = read+len(some), listed+len(all)
	}
	if 3*read > 2*listed {
		t.Errorf("the sieve takes %d of %d entries", read, listed)
	}
}
