package list

import (
	"testing"

	"vigie/api/gen"
	"vigie/watchlist"
)

func TestNewerFileKeepsTheParentThatItDoesNotName(t *testing.T) {
	old := &watchlist.Entry{Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}}
	got, err := patchEntry(old, &gen.ImportLine{Entry: gen.EntryInput{Parents: gen.Parents{Mother: "Specimen Trois"}}})
	if err != nil || got.Parents != (gen.Parents{Father: "Specimen Un", Mother: "Specimen Trois"}) {
		t.Errorf("%+v, %v", got.Parents, err)
	}
}
