package upstream

import (
	"fmt"
	"testing"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func makeDecoyNotes(from, to int) *registry.PostNotes {
	notes := &registry.PostNotes{}
	for i := from; i < to; i++ {
		group := i % registry.NoteGroups
		notes.Groups[group] = append(notes.Groups[group], watchlist.PostNote{Decoy: watchlist.EntryID(fmt.Sprintf("%080d", i))})
		notes.Sums[group] += uint64(i + 1)
	}
	return notes
}

func TestOnlyDifferingNotesTravel(t *testing.T) {
	home := makeDecoyNotes(1, 2560)
	for _, c := range []struct{ heldTo, sent, put, drop int }{{0, 2559, 2559, 0}, {2559, 19, 1, 1}} {
		sent := 0
		change, _, err := fetchNotes(makeDecoyNotes(0, c.heldTo), func(q feedserve.NotesQuery) (feedserve.NotesPage, error) {
			page := q.Answer(home)
			sent += len(page.Notes)
			return page, nil
		})
		if err != nil || sent != c.sent || len(change.Put) != c.put || len(change.Drop) != c.drop {
			t.Errorf("%+v: sent %d, put %d, dropped %d, %v", c, sent, len(change.Put), len(change.Drop), err)
		}
		first := command.New("node", command.HomeNotes{Put: change.Put[:countFitting(change.Put)]})
		if _, err := first.Encode(); err != nil {
			t.Error(err)
		}
	}
}
