package list

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

// makeAnswer returns an entry as a node sends it. The editable fields come from list.EntryInput, which has its own guard.
func makeAnswer(t *testing.T, e *watchlist.Entry) *client.Entry {
	t.Helper()
	editable, err := json.Marshal(EntryInput(e))
	if err != nil {
		t.Fatal(err)
	}
	answer := &client.Entry{
		Id: string(e.ID), Origin: client.Origin{Country: string(e.Origin.Country)}, Revision: int64(e.Revision),
		CreatedAt: time.UnixMilli(e.CreatedAt), UpdatedAt: time.UnixMilli(e.UpdatedAt),
		WithdrawnReason: e.WithdrawnReason, EndKind: client.EndKind(e.End.Kind), Source: client.EntrySource{Id: e.Source.ID},
		References: e.References, Faces: make([]client.Face, len(e.Faces)), Extensions: make([]client.Extension, len(e.Extensions)),
	}
	if err := json.Unmarshal(editable, answer); err != nil {
		t.Fatal(err)
	}
	if e.AlertOverride != nil {
		answer.AlertOverride.State = client.AlertOverrideStateApproved
	}
	if e.Person != "" {
		answer.OtherWarrants = make([]client.OtherWarrant, 1)
	}
	return answer
}

func TestEveryEntryFieldHasItsPlaceInTheEditor(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		text, err := marshalEditable(makeAnswer(t, e))
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	entrytest.CheckShown(t, "marshalEditable", view, entrytest.LeftOut{
		"the node sets them":                       "ID Origin Revision CreatedAt UpdatedAt Extensions Creation Corrected",
		"an import sets them":                      "Source References",
		"they have commands of their own":          "Faces WithdrawnReason End AlertOverride",
		"the link stays unless the patch names it": "Person",
	})
}

func TestEveryEntryFieldHasItsPlaceInEntryGet(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		var text strings.Builder
		writeEntry(&cli.Printer{Writer: &text}, makeAnswer(t, e))
		return text.String()
	}
	entrytest.CheckShown(t, "writeEntry", view, entrytest.LeftOut{
		"the entry's history has them": "CreatedAt UpdatedAt",
		"no answer has them":           "Creation Corrected",
	})
}

func TestEveryEntryFieldHasItsPlaceInADisclosure(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		var text strings.Builder
		writeDisclosed(&cli.Printer{Writer: &text}, []client.DisclosedPart{{Entry: *makeAnswer(t, e)}})
		return text.String()
	}
	entrytest.CheckShown(t, "writeDisclosed", view, entrytest.LeftOut{
		"they come with every entry, and stand above the disclosure": `ID Origin Category Action Status Revision Issued ReviewBy ExpiresAt
			Caveats Specimen Warnings Contact AlertOverride Person CreatedAt UpdatedAt`,
		"no disclosure can have them": "Objects",
		"the owner keeps them":        "ReleasableTo WithdrawnReason End Extensions Distinct Creation Source References Corrected",
	})
}

func TestEveryEntryFieldHasItsPlaceInAnImportsPlan(t *testing.T) {
	view := func(e *watchlist.Entry) any { return describePerson(e) }
	entrytest.CheckShown(t, "describePerson", view, entrytest.LeftOut{
		"the line only says who the person is": `ID Origin Category Action Status Revision Faces Facts Assessments LegalBasis Offence
			CaseReference Issued ReviewBy ExpiresAt ReleasableTo Caveats Specimen CreatedAt UpdatedAt WithdrawnReason End Extensions
			Distinct Creation Warnings Contact AlertOverride Source Person References Corrected Description`,
	})
}
