package biographic

import (
	"testing"

	"vigie/watchlist"
)

func TestAPersonsWordsCountOnce(t *testing.T) {
	l := newList()
	for id, person := range map[watchlist.EntryID]watchlist.EntryID{"SEN-1": "", "SEN-2": "SEN-1", "SEN-3": "SEN-1", "SEN-4": ""} {
		l.add(&watchlist.Entry{
			ID: id, Person: person, Status: watchlist.StatusActive, Nationalities: []watchlist.Country{"SEN"},
			Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Ali Xarr"}},
		})
	}
	w := distinctWords(l.find("SEN-4").names)[0]
	for i, id := range []watchlist.EntryID{"SEN-2", "SEN-1", "SEN-3"} {
		l.remove(id)
		if want := []int{2, 2, 1}[i]; w.holders != want || l.nationalWords[nationalWord{w, "SEN"}] != want {
			t.Errorf("without %s: %d holders, want %d", id, w.holders, want)
		}
	}
}
