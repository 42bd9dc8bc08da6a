package wire

import (
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
	"vigie/watchlist/stop/stopview"
)

var beforeAll = time.UnixMilli(entrytest.BeforeAll)

func TestEveryEntryFieldHasItsPlaceInALead(t *testing.T) {
	view := func(e *watchlist.Entry) any { return CandidateOut(watchlist.Candidate{Entry: e}, true, beforeAll) }
	entrytest.CheckShown(t, "a lead", view, entrytest.LeftOut{
		"the evidence says how they compare with the traveller": "Sex Nationalities Documents",
		"the desk does not learn the case":                      "Facts Assessments LegalBasis Offence CaseReference",
		"a linked object is a finding of its own":               "Objects",
		"the matcher turns it into the candidate's links":       "Person",
		"the status says whether the alert is in force":         "Issued ReviewBy ExpiresAt WithdrawnReason End",
		"they serve the keeping of the list": `ReleasableTo CreatedAt UpdatedAt Extensions Distinct Creation AlertOverride Source
			References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInAnObjectFinding(t *testing.T) {
	view := func(e *watchlist.Entry) any { return ObjectFindingOut(watchlist.Object{}, e, client.Limited{}) }
	entrytest.CheckShown(t, "the finding of an object", view, entrytest.LeftOut{
		"the action is not meant for whoever has the object": "Action",
		"no person is compared":                              "Sex Nationalities Documents Faces Parents Description Person",
		"only the object that was found is shown":            "Objects",
		"the desk does not learn the case":                   "Facts Assessments LegalBasis Offence CaseReference",
		"only an alert in force gives a finding":             "Status Issued ReviewBy ExpiresAt WithdrawnReason End",
		"they serve the keeping of the list": `Revision ReleasableTo CreatedAt UpdatedAt Extensions Distinct Creation AlertOverride Source
			References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInTheWholeEntry(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		out := EntryOut(e, beforeAll)
		// These are derived from other fields, and would hide that one of those is missing.
		out.Minor = false
		for i := range out.Faces {
			out.Faces[i].ReplaceBy = time.Time{}
		}
		return out
	}
	entrytest.CheckShown(t, "EntryOut", view, entrytest.LeftOut{
		"the handler lists the other warrants that the reader may see": "Person",
		"only the state machine reads them":                            "Creation Corrected",
	})
}

func TestEveryEntryFieldHasItsPlaceInASummary(t *testing.T) {
	view := func(e *watchlist.Entry) any { return SummaryOut(e, beforeAll) }
	entrytest.CheckShown(t, "a row of the list", view, entrytest.LeftOut{
		"a row only helps to find the entry, which is then opened": `Sex Nationalities Documents Parents Objects Facts Assessments
			LegalBasis Offence Issued ReleasableTo Caveats Warnings Contact CreatedAt WithdrawnReason End Distinct AlertOverride
			Source Person References Description`,
		"only the state machine reads them": "Creation Corrected",
	})
}

func TestEveryEntryFieldHasItsPlaceInTheHistory(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		changes, err := DiffEntries(&watchlist.Entry{}, e)
		if err != nil {
			t.Fatal(err)
		}
		return changes
	}
	entrytest.CheckShown(t, "DiffEntries", view, entrytest.LeftOut{
		"they never change": "ID Origin CreatedAt Creation",
		"a change states its own revision, time, and reason": "Revision UpdatedAt WithdrawnReason Extensions",
		"they tie the entry to a list or a program":          "Source References",
		"only the state machine reads it":                    "Corrected",
	})
}

func TestEveryEntryFieldHasItsPlaceInAStop(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		for i := range e.Faces {
			e.Faces[i].Photo = "kept"
		}
		lead := stopview.Lead{Entry: e, IsSamePerson: true}
		// An answer lists the warrants only if there are several.
		return []any{StopViewOut(stopview.Assemble([]stopview.Lead{lead}), nil), warrantOut(lead)}
	}
	entrytest.CheckShown(t, "the view of a stop", view, entrytest.LeftOut{
		"the record and its entry_now stand beside the view": "Origin Action Status Revision Contact ExpiresAt End",
		"they show only in the evidence, or in a warning on what the traveller has shown": `Names Births Sex Nationalities Documents Parents
			Person`,
		"the comparison with the traveller shows it": "Description",
		"the second line opens the entry for them":   "Category Facts Assessments Objects Issued WithdrawnReason",
		"they serve the keeping of the list": `ReviewBy ReleasableTo CreatedAt UpdatedAt Extensions Distinct Creation AlertOverride Source
			References Corrected`,
	})
}
