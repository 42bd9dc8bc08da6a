package dossier

import (
	"testing"

	"vigie/watchlist"
)

// TestDigestIsThatOfTheLastRelease: a post of release 1.1.0 prints its page from a copy of the record that lacks the newer fields.
func TestDigestIsThatOfTheLastRelease(t *testing.T) {
	record := watchlist.Adjudication{Steps: []watchlist.VerdictStep{{By: "supervisor", Verdict: watchlist.VerdictConfirmed}}}
	atPost, err := digestRecord(&record)
	if err != nil {
		t.Fatal(err)
	}
	record.Encounter.Restricted, record.Encounter.ForDesk = true, true
	record.Steps[0].GivenOn, record.Steps[0].Corrected = "another record", true
	if atHome, err := digestRecord(&record); err != nil || atHome != atPost {
		t.Errorf("the home has the digest %s and the post %s: %v", atHome, atPost, err)
	}
}
