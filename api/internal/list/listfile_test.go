package list

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func TestNewerFileKeepsTheParentThatItDoesNotName(t *testing.T) {
	old := &watchlist.Entry{Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}}
	line := &client.ImportLine{
		Source: client.EntrySource{Format: "un", Id: "1"}, Entry: client.EntryInput{Parents: client.Parents{Mother: "Specimen Trois"}},
	}
	got, _, err := (&lineTarget{old: old}).readLine(line, old)
	if err != nil || got.Parents != (watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Trois"}) {
		t.Errorf("%+v, %v", got.Parents, err)
	}
}
