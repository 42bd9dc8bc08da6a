package list

import (
	"testing"

	"vigie/api/gen"
	"vigie/watchlist"
)

func TestNewerFileKeepsTheParentThatItDoesNotName(t *testing.T) {
	old := &watchlist.Entry{Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}}
	got := updateIdentity(old, &gen.EntryInput{Parents: gen.Parents{Mother: "Specimen Trois"}}).Parents
	if got != (gen.Parents{Father: "Specimen Un", Mother: "Specimen Trois"}) {
		t.Errorf("%+v", got)
	}
}
