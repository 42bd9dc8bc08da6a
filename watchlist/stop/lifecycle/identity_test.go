package lifecycle

import (
	"testing"

	"vigie/watchlist"
)

func newEntry() *watchlist.Entry {
	return &watchlist.Entry{
		ID: "SEN-1", Revision: 1, Status: watchlist.StatusActive, Action: watchlist.ActionArrest, ExpiresAt: 1 << 60,
		Names:     []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Fodé N'DIAYE"}},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1972}}},
		Documents: []watchlist.Document{{Type: "passport", Number: "A0123456"}},
		Faces:     []watchlist.Face{{ID: "1", Photo: "aa"}},
		Parents:   watchlist.Parents{Father: "Ansou"}, Sex: watchlist.SexMale,
	}
}

func TestContradicts(t *testing.T) {
	type change = func(e *watchlist.Entry)
	for want, changes := range map[bool]map[string]change{
		false: {
			"case, accents and order": func(e *watchlist.Entry) { e.Names[0].Full = "Ndiaye, FODE" },
			"one more given name":     func(e *watchlist.Entry) { e.Names[0].Full = "Fodé Landing N'DIAYE" },
			"an alias":                func(e *watchlist.Entry) { e.Names = append(e.Names, watchlist.Name{Full: "Boy Djiné"}) },
			"a day in that year":      func(e *watchlist.Entry) { e.Births[0].From.Month, e.Births[0].From.Day = 12, 31 },
			"a place and a mother":    func(e *watchlist.Entry) { e.Births[0].Place, e.Parents.Mother = "Bignona", "Awa" },
			"an issuer":               func(e *watchlist.Entry) { e.Documents[0].Issuer, e.Documents[0].Number = "SEN", "a 0123456" },
			"a photo in front":        func(e *watchlist.Entry) { e.Faces = []watchlist.Face{{ID: "1", Photo: "bb"}, {ID: "2", Photo: "aa"}} },
			"the case":                func(e *watchlist.Entry) { e.Offence, e.Action = "other", watchlist.ActionLocate },
		},
		true: {
			"another given name": func(e *watchlist.Entry) { e.Names[0].Full = "Landing N'DIAYE" },
			"another year":       func(e *watchlist.Entry) { e.Births[0].From.Year = 1998 },
			"another father":     func(e *watchlist.Entry) { e.Parents.Father = "Lamine" },
			"another sex":        func(e *watchlist.Entry) { e.Sex = watchlist.SexFemale },
			"another photo":      func(e *watchlist.Entry) { e.Faces[0].Photo = "bb" },
			"no passport":        func(e *watchlist.Entry) { e.Documents = nil },
		},
	} {
		for name, apply := range changes {
			now := newEntry()
			now.Revision++
			apply(now)
			if Contradicts(now, newEntry()) != want {
				t.Errorf("%s: want %t", name, want)
			}
		}
	}
}

func TestMergeContradictsNeitherEntry(t *testing.T) {
	into, duplicate := newEntry(), newEntry()
	duplicate.ID, duplicate.Names[0].Full, duplicate.Births[0].From.Year = "SEN-2", "Fodey NJIE", 1973
	duplicate.Documents[0].Number, duplicate.Parents.Father = "B7654321", "Ansou NJIE"
	duplicate.Faces[0] = watchlist.Face{ID: "2", Photo: "bb"}
	merged, conflicts := Merge(into, duplicate)
	if len(conflicts) > 0 {
		t.Fatal(conflicts)
	}
	merged.Revision++
	if Contradicts(merged, into) || Contradicts(merged, duplicate) {
		t.Errorf("%+v", merged)
	}
	duplicate.Action, duplicate.ReleasableTo, duplicate.Parents.Father = watchlist.ActionLocate, []watchlist.Country{"MLI"}, "Lamine"
	if _, conflicts := Merge(into, duplicate); len(conflicts) != 3 {
		t.Errorf("conflicts: %v", conflicts)
	}
}

func TestPlaceholderYieldsToAName(t *testing.T) {
	for _, nothing := range []string{"Inconnu", "X", "NSP", "-", "Père inconnu", "Néant"} {
		named, blank := newEntry(), newEntry()
		blank.ID, blank.Parents.Father = "SEN-2", nothing
		for _, pair := range [][2]*watchlist.Entry{{named, blank}, {blank, named}} {
			merged, conflicts := Merge(pair[0], pair[1])
			if merged == nil || merged.Parents != named.Parents {
				t.Errorf("%q: merged into %+v, conflicts %v", nothing, merged, conflicts)
			}
		}
		if Contradicts(named, blank) || !Contradicts(blank, named) {
			t.Errorf("%q: only losing the name contradicts", nothing)
		}
	}
}
