package entrytest

import (
	"reflect"
	"slices"
	"testing"

	"vigie/watchlist"
)

// MakeFull returns an entry without an empty field. It fails the test for a new field that has no value here.
func MakeFull(t testing.TB) *watchlist.Entry {
	const at = 1_790_000_000_000
	e := &watchlist.Entry{
		ID: "SEN-0192f0c1-3333-7abc-8def-0123456789ab", Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"}, Revision: 2,
		Category: "smuggler", Action: "arrest", Status: "active", Sex: "M", Nationalities: []watchlist.Country{"SEN"},
		Names:     []watchlist.Name{{Kind: "primary", Script: "Latn", Full: "Specimen Un", Given: "Specimen", Surname: "Un"}},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980}, To: watchlist.PartialDate{Year: 1981}, Place: "Podor"}},
		Documents: []watchlist.Document{{Type: "passport", Number: "A01937461", Issuer: "SEN", Status: "stolen"}},
		Faces:     []watchlist.Face{{ID: "f", Template: []byte{1}, Model: "m"}},
		Facts:     "a fact", Assessments: "an opinion", LegalBasis: "warrant", Offence: "smuggling", CaseReference: "D-1",
		Issued: at, ReviewBy: at + 1000, ExpiresAt: at + 2000, CreatedAt: at, UpdatedAt: at,
		ReleasableTo: []watchlist.Country{"MLI"}, Caveats: []string{"police use"}, Specimen: true,
		WithdrawnReason: "found", End: watchlist.AlertEnd{Kind: watchlist.EndLifted},
		Extensions: []watchlist.Extension{{At: at}}, Distinct: []watchlist.Distinction{{Entry: "SEN-x", Reason: "twins"}},
		Creation: &watchlist.Creation{}, AlertOverride: &watchlist.AlertOverride{ApprovedAt: at},
		Parents:  watchlist.Parents{Father: "Specimen Père", Mother: "Specimen Mère"},
		Warnings: []watchlist.SafetyWarning{watchlist.WarningArmed}, Contact: "DPAF", Person: "SEN-0192f0c1-2222-7abc-8def-0123456789ab",
		References: []string{"W-1"}, Corrected: watchlist.Corrected{From: 1, Revision: 2},
		Source: watchlist.Source{Format: "un", ID: "XXi.001"}, Objects: []watchlist.Object{{Kind: watchlist.ObjectBoat, Value: "Specimen"}},
	}
	for _, d := range watchlist.DescriptionDetails {
		*d.Of(e) = "some " + d.Key
	}
	for f, value := range reflect.ValueOf(*e).Fields() {
		if value.IsZero() {
			t.Fatalf("Entry.%s: give it a value in entrytest.MakeFull", f.Name)
		}
	}
	return e
}

// CheckCarried checks that got has the values of MakeFull in all fields but those named in lost.
func CheckCarried(t testing.TB, way string, got *watchlist.Entry, lost []string) {
	t.Helper()
	for _, name := range lost {
		if _, exists := reflect.TypeFor[watchlist.Entry]().FieldByName(name); !exists {
			t.Errorf("%s leaves out Entry.%s, which does not exist", way, name)
		}
	}
	for f, want := range reflect.ValueOf(*MakeFull(t)).Fields() {
		isCarried := reflect.DeepEqual(reflect.ValueOf(*got).FieldByIndex(f.Index).Interface(), want.Interface())
		if isCarried == slices.Contains(lost, f.Name) {
			t.Errorf("%s carries Entry.%s: %v, want %v", way, f.Name, isCarried, !isCarried)
		}
	}
}
