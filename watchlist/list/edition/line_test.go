package edition

import (
	"testing"

	"vigie/watchlist"
)

func TestNewerFileKeepsTheParentThatItDoesNotName(t *testing.T) {
	old := &watchlist.Entry{Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}}
	line := &Line{Source: watchlist.Source{Format: "un", ID: "1"}}
	line.Entry = &watchlist.Entry{Parents: watchlist.Parents{Mother: "Specimen Trois"}}
	got, _, err := (&Target{Old: old}).readLine(line, old)
	if err != nil || got.Parents != (watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Trois"}) {
		t.Errorf("%+v, %v", got.Parents, err)
	}
}
