package lifecycle

import (
	"slices"
	"strings"
	"testing"

	"vigie/internal/entrytest"
	"vigie/watchlist"
)

func TestEveryEntryFieldHasItsPlaceInAMerge(t *testing.T) {
	duplicate := entrytest.MakeFull(t)
	// Both must agree in these.
	into := &watchlist.Entry{
		Category: duplicate.Category, Action: duplicate.Action, Specimen: duplicate.Specimen, ReleasableTo: duplicate.ReleasableTo,
	}
	merged, conflicts := Merge(into, duplicate)
	if len(conflicts) > 0 {
		t.Fatal(conflicts)
	}
	if want := duplicate.Facts + "\n" + describeCase(duplicate); merged.Facts != want {
		t.Errorf("the facts are %q, want %q", merged.Facts, want)
	}
	inFacts := strings.Fields("Facts LegalBasis Offence CaseReference")
	own := strings.Fields(`ID Origin Status Revision Issued ReviewBy CreatedAt UpdatedAt WithdrawnReason End Extensions Creation
		AlertOverride Person Corrected`)
	entrytest.CheckCarried(t, "Merge", merged, slices.Concat(inFacts, own))
}

func TestEveryEntryFieldHasItsPlaceInTheIdentity(t *testing.T) {
	// Taking one of these away voids no comparison.
	unrelated := strings.Fields(`ID Origin Category Action Status Revision Facts Assessments LegalBasis Offence CaseReference Issued
		ReviewBy ExpiresAt ReleasableTo Caveats Specimen CreatedAt UpdatedAt WithdrawnReason End Extensions Distinct Creation Warnings
		Contact AlertOverride Source Objects Person References Corrected`)
	for field, was := range entrytest.EachField(t) {
		if counts := Contradicts(&watchlist.Entry{Revision: 9}, was); counts == slices.Contains(unrelated, field) {
			t.Errorf("Contradicts compares Entry.%s: %v, want %v", field, counts, !counts)
		}
	}
}
