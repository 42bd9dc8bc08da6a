package matcher

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"vigie/watchlist"
)

// regional are common names of the region in several orthographies, and some that
// few bear.
var (
	regionalGiven   = []string{"Mamadou", "Momodou", "Fatou", "Fatoumata", "Ousmane", "Usman", "Awa", "Cheikh", "Sira", "Yoro", "M."}
	regionalSurname = []string{"Diallo", "Jallow", "Djaló", "Diop", "Jobe", "Ndiaye", "Njie", "Ba", "Diakhoumpa", "Thiandoum", "Ould Ahmed"}
)

func drawName(t *rapid.T, what string) string {
	n := rapid.SampledFrom(regionalGiven).Draw(t, what+" given")
	if rapid.Bool().Draw(t, what+" two given names") {
		n += " " + rapid.SampledFrom(regionalGiven).Draw(t, what+" second")
	}
	return n + " " + rapid.SampledFrom(regionalSurname).Draw(t, what+" surname")
}

// searchNames searches for a name in a list of one entry for each of the listed names. With papers, the traveller and every
// entry share their date of birth, sex and nationality too.
func searchNames(t rapid.TB, name string, papers bool, baseRate float64, listed ...watchlist.Name) []watchlist.Candidate {
	w := newWorld()
	p := withName(probe())
	p.Names[0].Full = name
	if papers {
		p.Birth, p.Sex, p.Nationality = watchlist.Birth{From: date(1984, 5, 3)}, watchlist.SexMale, "SEN"
	}
	for n, one := range listed {
		e := w.add(n, -1)
		e.Names[0].Full, e.Names[0].Kind = one.Full, one.Kind
		e.Births, e.Sex, e.Nationalities = []watchlist.Birth{p.Birth}, p.Sex, []watchlist.Country{"SEN"}
		w.nameScore[one.Full] = 1 // the index brings all of them up
		w.named = append(w.named, e.ID)
	}
	c := w.config()
	c.BaseRate = baseRate
	m, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	lead, err := m.Match(context.Background(), p)
	if err != nil {
		t.Fatal(err)
	}
	return lead.Candidates
}

// TestANameAloneIsNeverStrong drives the whole matcher, with the comparators that
// ship: whatever the names, the base rate and the size of the list, a name alone is
// never above "possible", and a weak alias never alerts, even with all that
// identity papers say beside it.
func TestANameAloneIsNeverStrong(t *testing.T) {
	// Two fixed cases show that both bands can be reached, which the few cases drawn under -short may fail to show.
	rare := watchlist.Name{Kind: watchlist.NamePrimary, Full: "Sira Yoro Diakhoumpa"}
	for papers, want := range map[bool]watchlist.Band{false: watchlist.BandPossible, true: watchlist.BandStrong} {
		if got := searchNames(t, rare.Full, papers, 0.5, rare); len(got) != 1 || got[0].Band != want {
			t.Errorf("a rare name, papers %t: %+v, want one %s candidate", papers, got, want)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		name, papers := drawName(t, "probe"), rapid.Bool().Draw(t, "papers")
		listed := make([]watchlist.Name, rapid.IntRange(1, 6).Draw(t, "entries"))
		for n := range listed {
			listed[n] = watchlist.Name{Kind: watchlist.NamePrimary, Full: drawName(t, "entry")}
			if rapid.Bool().Draw(t, "same") {
				listed[n].Full = name
			}
			if rapid.Bool().Draw(t, "weak") {
				listed[n].Kind = watchlist.NameWeak
			}
		}
		baseRate := rapid.SampledFrom([]float64{1e-9, 1e-4, 0.01, 0.5}).Draw(t, "base rate")
		for _, c := range searchNames(t, name, papers, baseRate, listed...) {
			if c.Entry.Names[0].Kind == watchlist.NameWeak {
				t.Fatalf("a weak alias alerts: %+v", c.Evidence)
			}
			if !papers && c.Band == watchlist.BandStrong {
				t.Fatalf("a name alone is strong: %+v", c)
			}
		}
	})
}
