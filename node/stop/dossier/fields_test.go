package dossier

import (
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
	"vigie/watchlist/names"
)

func TestEveryEntryFieldHasItsPlaceInAHandover(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		h := &Handover{Language: "en", Record: watchlist.Adjudication{Status: watchlist.VerdictConfirmed}, Entry: e}
		h.Stop.Comparison = Compare(names.Shipped(), &watchlist.Traveller{}, e)
		page, err := h.Page(strings.ToUpper)
		if err != nil {
			t.Fatal(err)
		}
		return page
	}
	entrytest.CheckShown(t, "the handover page", view, entrytest.LeftOut{
		"the page has them from the record":                           "ID Status End",
		"the page has them from the view of the stop":                 "Faces Warnings Caveats Specimen Person",
		"one sheet has no room for them, and the court file has them": "Facts Assessments Objects Issued UpdatedAt AlertOverride",
		"they serve the keeping of the list": `ReviewBy ReleasableTo CreatedAt WithdrawnReason Extensions Distinct Creation Source
			References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInACourtFile(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		page, err := hitPage(&Hit{Record: watchlist.Adjudication{Status: watchlist.VerdictConfirmed}, Entry: e}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return page
	}
	entrytest.CheckShown(t, "the court file's page", view, entrytest.LeftOut{
		"the page has them from the record":           "Status End",
		"the page has them from the view of the stop": "Specimen Person",
		"the photos are files of their own":           "Faces",
		"they serve the keeping of the list": `ReviewBy ReleasableTo CreatedAt WithdrawnReason Extensions Distinct Creation Source
			References Corrected`,
	})
}
