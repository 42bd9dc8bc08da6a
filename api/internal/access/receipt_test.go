package access

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

// TestRecordOfACandidateCarriedByParents: a candidate that parents and place of birth speak for
// makes a finding that the state machine takes.
func TestRecordOfACandidateCarriedByParents(t *testing.T) {
	t.Parallel()
	c := watchlist.Candidate{
		Entry: &watchlist.Entry{ID: "SEN-0192f0c1-3333-7abc-8def-0123456789ab", Revision: 1}, Band: watchlist.BandStrong,
		CarriedBy: []watchlist.EvidenceKind{watchlist.EvidenceParents, watchlist.EvidenceBirthPlace, watchlist.EvidenceName},
	}
	r := receipt{Query: "q1", At: 1, Node: "n1", By: "u1"}
	f := watchlist.Finding{Encounter: r.makeEncounter(makeCandidateItem(c))}
	f.Encounter.Discreet = true
	if faults := f.Validate(); len(faults) > 0 {
		t.Errorf("the finding is refused: %v", faults)
	}
	if want := []watchlist.EvidenceKind{watchlist.EvidenceName, watchlist.EvidenceBirth}; !slices.Equal(f.Encounter.CarriedBy, want) {
		t.Errorf("carried by %v, want %v", f.Encounter.CarriedBy, want)
	}
}
