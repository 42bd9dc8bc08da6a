package list

import (
	"testing"

	"vigie/api/gen"
	"vigie/watchlist"
)

func TestNewerFileKeepsTheParentThatItDoesNotName(t *testing.T) {
	old := &watchlist.Entry{Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}}
	line := &gen.ImportLine{
		Source: gen.EntrySource{Format: "un", Id: "1"}, Entry: gen.EntryInput{Parents: gen.Parents{Mother: "Specimen Trois"}},
	}
	got, _, err := (&lineTarget{old: old}).readLine(line, old)
	if err != nil || got.Parents != (watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Trois"}) {
		t.Errorf("%+v, %v", got.Parents, err)
	}
}
