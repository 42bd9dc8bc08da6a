package listfile

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
)

// applyTable returns what the only row of a table makes of a stored entry.
func applyTable(t *testing.T, stored *watchlist.Entry, table string, opt Options) *watchlist.Entry {
	t.Helper()
	list := readEntries(t, table, opt)
	list.ApplyMatches([]Match{{Line: 2, Entry: string(stored.ID), Relation: "edition"}})
	if len(list.Records) != 1 {
		t.Fatalf("%s: %v", table, list.Problems)
	}
	e, ok := list.Records[0].Update.Apply(stored, &list.Records[0].Entry)
	if !ok {
		t.Fatalf("unknown fields among %v", list.Records[0].Update.Fields)
	}
	return e
}

func makeRichEntry() *watchlist.Entry {
	e := makePlainEntry(1)
	e.Names = []watchlist.Name{{Kind: "primary", Full: "Omar XAL", Given: "Omar", Surname: "XAL"}, {Kind: "alias", Full: "Baye Zal"}}
	e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980, Month: 5, Day: 14}, Place: "Podor"}}
	e.Sex, e.Nationalities, e.Parents = "M", []watchlist.Country{"MLI"}, watchlist.Parents{Father: "Demba", Mother: "Awa BA"}
	e.Documents = []watchlist.Document{
		{Type: "passport", Number: "A01937461", Issuer: "MLI", Status: "stolen"}, {Type: "identity_card", Number: "1751198401238"},
	}
	e.Objects = []watchlist.Object{{Kind: "boat", Value: "Ndakaru"}, {Kind: "phone", Value: "+221771234567"}}
	e.Facts, e.Contact, e.Action = "Written by hand.\nProfession : pêcheur", "DPAF", "arrest"
	return e
}

func TestAFileChangesNothingThatItHasNoColumnFor(t *testing.T) {
	type entry = watchlist.Entry
	columns := []struct {
		header, value string
		change        func(e *entry, value string)
	}{
		{"Alias", "Pape Xoro", func(e *entry, v string) { e.Names[1].Full = v }},
		{"Sexe", "F", func(e *entry, v string) { e.Sex = watchlist.Sex(v) }},
		{"Né le", "15/05/1980", func(e *entry, v string) {
			e.Births[0].From.Day = 15
			if v == "" {
				e.Births = nil
			}
		}},
		{"Père", "Samba", func(e *entry, v string) { e.Parents.Father = v }},
		{"Mère", "Fatou SY", func(e *entry, v string) { e.Parents.Mother = v }},
		{"Passeport", "B07713920", func(e *entry, v string) {
			e.Documents[0] = watchlist.Document{Type: "passport", Number: v, Issuer: "SEN"}
		}},
		{"CNI", "2751199007731", func(e *entry, v string) { e.Documents[1].Number, e.Documents[1].Issuer = v, "SEN" }},
		{"Pirogue", "Teranga", func(e *entry, v string) { e.Objects[0].Value = v }},
		{"Téléphone", "+221765550192", func(e *entry, v string) { e.Objects[1].Value = v }},
		{"Service à contacter", "DNLT", func(e *entry, v string) { e.Contact = v }},
		{"Profession", "mareyeur", func(e *entry, v string) {
			e.Facts = strings.TrimSuffix("Written by hand.\nProfession : "+v, "\nProfession : ")
		}},
	}
	random, opt := rand.New(rand.NewPCG(2026, 12)), withCase("issuer", "SEN", "nationality", "SEN", "facts", "By default.")
	for range 300 {
		want, headers, cells := makeRichEntry(), "Prénoms et nom;Dossier", "Omar XAL;D-7"
		want.CaseReference = "D-7"
		for _, i := range random.Perm(len(columns))[:random.IntN(len(columns))] {
			value := columns[i].value
			if random.IntN(3) == 0 {
				value = ""
			}
			headers, cells = headers+";"+columns[i].header, cells+";"+value
			columns[i].change(want, value)
		}
		if want.Births == nil {
			want.Facts += "\nplace of birth : Podor"
		}
		want.Names = slices.DeleteFunc(want.Names, func(n watchlist.Name) bool { return n.Full == "" })
		want.Documents = slices.DeleteFunc(want.Documents, func(d watchlist.Document) bool { return d.Number == "" })
		want.Objects = slices.DeleteFunc(want.Objects, func(o watchlist.Object) bool { return o.Value == "" })
		got := makeRichEntry()
		for range 2 { // The same file again changes nothing more.
			got = applyTable(t, got, headers+"\n"+cells, opt)
			if d := cmp.Diff(want, got, cmpopts.EquateEmpty()); d != "" {
				t.Fatalf("%s\n%s\n%s", headers, cells, d)
			}
		}
	}
}

func TestAnUnchangedRowKeepsWhatWasAddedByHand(t *testing.T) {
	for _, table := range []string{
		"Nom;Prénom;Né le;Passeport\nXAL;Omar;14/05/1980;A01937461",
		"Nom;Prénom;N° pièce\nXAL;Omar;A01937461",
		"Nom;Prénom;Type de pièce;N° pièce\nXAL;Omar;CNI;1751198401238",
		"Nom;Prénom;Mère;Profession\nXAL;Omar;Awa BA;pêcheur",
		"\n" + `{"names":[{"full":"Omar XAL"}],"parents":{"mother":"Awa BA"},"objects":[{"kind":"boat","value":"Ndakaru"}]}`,
	} {
		got := applyTable(t, makeRichEntry(), table, withCase("issuer", "SEN"))
		if d := cmp.Diff(makeRichEntry(), got, cmpopts.EquateEmpty()); d != "" {
			t.Errorf("%s\n%s", table, d)
		}
	}
}

func TestAValueWithoutItsColumnOnlyAdds(t *testing.T) {
	got := applyTable(t, makeRichEntry(), "Nom;Prénom;Né le\nXALL;Omar dit Pape Xoro;14/05/1980", withCase())
	var names []string
	for _, n := range got.Names {
		names = append(names, n.Full)
	}
	if len(names) < 3 || !slices.Equal(names[:3], []string{"Omar XALL", "Baye Zal", "Pape Xoro"}) {
		t.Error(names)
	}
}

func TestReleasedFieldNamesStayValid(t *testing.T) {
	u := PartialUpdate{Fields: strings.Fields(`names births sex nationalities documents parents objects facts assessments category action
status legal_basis offence case_reference issued review_by expires_at contact releasable_to caveats warnings`)}
	want := makePlainEntry(1)
	got, ok := u.Apply(makeRichEntry(), want)
	if d := cmp.Diff(want, got, cmpopts.EquateEmpty()); !ok || d != "" {
		t.Error(ok, d)
	}
}

// A new field of Entry fails this test until it is among field.Parts, or is named here.
func TestEveryEntryFieldHasItsPlaceInEditions(t *testing.T) {
	notPatched := strings.Fields(`ID Origin Revision Faces Specimen Distinct Source CreatedAt UpdatedAt WithdrawnReason End Extensions
Creation AlertOverride Person References Corrected`)
	maker, patched := entryMaker{rand.New(rand.NewPCG(1, 0))}, map[string]bool{}
	for n := range 50 {
		row := maker.drawEntry(n)
		update := PartialUpdate{Fields: field.Patch{Stated: field.FindSet(row)}.ListKeys()}
		got, _ := update.Apply(&watchlist.Entry{}, row)
		for f, value := range reflect.ValueOf(*got).Fields() {
			patched[f.Name] = patched[f.Name] || !value.IsZero()
		}
	}
	for name, isPatched := range patched {
		if isPatched == slices.Contains(notPatched, name) {
			t.Errorf("Entry.%s: an edition changes it: %v", name, isPatched)
		}
	}
}
