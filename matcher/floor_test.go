package matcher

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

func refers(lead *watchlist.Lead, e *watchlist.Entry) bool {
	return lead.Outcome == watchlist.OutcomeRefer && slices.ContainsFunc(lead.Candidates, func(c watchlist.Candidate) bool {
		return c.Entry.ID == e.ID && c.AboveThreshold && c.Band != watchlist.BandWeak
	})
}

func ofNationality(country watchlist.Country) func(*watchlist.Entry) {
	return func(e *watchlist.Entry) { e.Nationalities = []watchlist.Country{country} }
}

func TestOnlyAnotherPersonTakesTheFloorBack(t *testing.T) {
	d := newDesk(t)
	listed := d.list("Mamadou NDIAYE", "1985-01-01", ofNationality("SEN"), d.photo(0.05), func(e *watchlist.Entry) {
		e.Parents = watchlist.Parents{Father: "Gorgui Ndiaye", Mother: "Coumba Pouye"}
	})
	d.fill(rand.New(rand.NewPCG(1, 1)), 1500)
	otherParents := func(p *watchlist.Probe) { p.Parents = watchlist.Parents{Father: "Waly Ndiaye", Mother: "Khady Manga"} }
	onDocument := func(p *watchlist.Probe) { p.FromDocument = []watchlist.EvidenceKind{watchlist.EvidenceParents} }
	foreign := func(p *watchlist.Probe) { p.Nationality = "FRA" }

	for what, lead := range map[string]*watchlist.Lead{
		"another nationality":    d.check("Mamadou Ndiaye", "1985-01-01", foreign),
		"another face":           d.check("Mamadou Ndiaye", "1985-01-01", photographed),
		"another spelling":       d.check("NJIE Momodou", "1985-01-01"),
		"other parents, by word": d.check("Mamadou Ndiaye", "1985-01-01", otherParents),
	} {
		if !refers(lead, listed) {
			t.Errorf("%s: not referred: %s", what, summary(lead))
		}
	}
	for what, lead := range map[string]*watchlist.Lead{
		"the other default day":        d.check("Mamadou Ndiaye", "1985-12-31"),
		"another given name besides":   d.check("Mamadou Lamine Ndiaye", "1985-01-01"),
		"other parents, on a document": d.check("Mamadou Ndiaye", "1985-01-01", otherParents, onDocument),
	} {
		if refers(lead, listed) {
			t.Errorf("%s: referred", what)
		}
	}
}

// Two lists have the same names and years. Where the days are registers' defaults, the floor applies and the rest pays for it.
func TestFloorIsPaidFirst(t *testing.T) {
	measure := func(day string, entries int) (threshold, over float64) {
		d := newDesk(t)
		r := rand.New(rand.NewPCG(2, 2))
		rare := d.list("Tekleab WOLDEZGHI", "1980-05-06")
		for range entries {
			full, _ := drawPerson(r)
			d.list(full, "1985"+day)
		}
		lead := d.check("Tekleab Woldezhi", "1980-05-06")
		if !refers(lead, rare) {
			t.Errorf("%d entries born in 1985%s hide a rare name with a slip", entries, day)
		}
		return lead.Decision.Threshold, d.matcher.ForecastAlerts()(rare).FloorOverBudget
	}
	byYear, overByYear := measure("", 600)
	byDay, overByDay := measure("-01-01", 600)
	if byDay <= byYear {
		t.Errorf("the threshold is %v beside the floor and %v without it", byDay, byYear)
	}
	if _, short := measure("-01-01", 20); overByDay <= 0.01 || overByYear != 0 || short != 0 {
		t.Errorf("over the budget: %v by day, %v by year, %v on a short list", overByDay, overByYear, short)
	}
}

func TestSlipIsWeighedAgainstTheTypedName(t *testing.T) {
	d := newDesk(t)
	d.fill(rand.New(rand.NewPCG(1, 1)), 600)
	for _, c := range []struct {
		listed, typed, listedDate string
		isSlip                    bool
	}{
		{"Yoro SOW", "Yoro Siw", "1971-04-23", true},
		{"Sadibou SOW", "Sadibou Siw", "1971", true},
		{"Ibrahima NDIAYE", "Ibrahima Ndaye", "1971-04-23", true},
		{"Babacar NDIAYE", "Babacur Ndaye", "1971-04-23", true},
		{"Modou BA", "Mdoou Bq", "1971-04-23", true},
		{"Cheikh FALL", "Cheilh Fakl", "1971-04-23", true},
		{"Malick DIPO", "Malick Diop", "1971-04-23", true},
		{"Moussa DIOP", "Moussa Diouf", "1971-04-23", false},
		{"Ousmane FALL", "Ousmane Sall", "1971", false},
		{"Samba SY", "Samba Ly", "1971-04-23", false},
	} {
		listed := d.list(c.listed, c.listedDate)
		if lead := d.check(c.typed, "1971-04-23"); refers(lead, listed) != c.isSlip {
			t.Errorf("%s for %s: %s %s", c.typed, c.listed, lead.Outcome, summary(lead))
		}
	}
}

func TestFewCompatriotsMakeNoNameCommon(t *testing.T) {
	d := newDesk(t)
	listed := []*watchlist.Entry{
		d.list("Osagie EHIGIATOR", "", ofNationality("NGA")),
		d.list("Kibrom GHEBREHIWET", "", ofNationality("ERI")),
		d.list("Filmon GHEBREHIWET", "", ofNationality("ERI")),
	}
	for _, e := range listed {
		if lead := d.check(e.Names[0].Full, ""); !refers(lead, e) {
			t.Errorf("%s: %s %s", e.Names[0].Full, lead.Outcome, summary(lead))
		}
	}
}

func TestWeakAliasCountsBesideGivenNameAndDate(t *testing.T) {
	for _, date := range []string{"1984-03-27", "1984-01-01"} {
		d := newDesk(t)
		listed := d.list("Fathi Milad Omran al-Kikli", date, func(e *watchlist.Entry) {
			e.Names = append(e.Names, watchlist.Name{Kind: watchlist.NameWeak, Full: "Al Warfalli"})
		})
		for typed, want := range map[string]bool{
			"Fathi Al Warfalli": true, "WARFALLI Fathi Milad": true, "Al Warfalli": false, "Khaled Al Warfalli": false,
		} {
			if lead := d.check(typed, date); refers(lead, listed) != want {
				t.Errorf("%s, %s: %s %s", typed, date, lead.Outcome, summary(lead))
			}
		}
		d.want("another day", d.check("Fathi Al Warfalli", "1984-08-15"), "none")
	}
}

func TestDefaultDayCountsLessBesideAKnownDay(t *testing.T) {
	weigh := func(listed, shown string) float64 {
		d := newDesk(t)
		d.list("Tekleab WOLDEZGHI", listed)
		return findLine(d.check("Tekleab Woldezghi", shown).Candidates[0].Evidence, watchlist.EvidenceBirth).LLR
	}
	if onPapers, onList := weigh("1980-09-14", "1980-12-31"), weigh("1980-12-31", "1980-09-14"); onPapers >= onList || onPapers <= 0 {
		t.Errorf("a default day is worth %v on the papers and %v on the list", onPapers, onList)
	}
}

// An earlier release, or a partner, may have stored a program's placeholder as a birth.
func TestAStoredPlaceholderIsAnUnknownBirth(t *testing.T) {
	answer := func(birth string) string {
		d := newDesk(t)
		d.list("Tekleab WOLDEZGHI", birth)
		d.fill(rand.New(rand.NewPCG(3, 3)), 300)
		return summary(d.check("Tekleab Woldezghi", "1984-06-21"))
	}
	if got, want := answer("1900-01-01"), answer(""); got != want || got == answer("1961-07-23") {
		t.Errorf("with the placeholder: %s; without a birth: %s", got, want)
	}
}

func TestForecastSparesOnlyTrialsThatWouldPass(t *testing.T) {
	d := newDesk(t)
	r := rand.New(rand.NewPCG(3, 3))
	d.fill(r, 300)
	f := d.matcher.newForecaster(d.matcher.c.Biographics.Makeup())
	words := strings.Fields("Mamadou Ndiaye Ba Sy El Hadji Cheikh Serigne Ould mint ben al de la M. A X XX ? 12 dit alias Inconnu FNU " +
		"Mme épouse née Abdou Rahmane N'Diaye Diop-Fall (Modou) Jr , / محمد ولد ߡߊߡߊߘߎ 王 Иванов")
	spared := 0
	for range 4000 {
		var name []string
		for range 1 + r.IntN(4) {
			name = append(name, words[r.IntN(len(words))])
		}
		born := watchlist.PartialDate{Year: 1985, Month: 1 + r.IntN(2), Day: r.IntN(3)}
		full, surname := strings.Join(name, " "), strings.Join(name[r.IntN(2):], " ")
		e := &watchlist.Entry{
			ID: "SEN-new", Status: watchlist.StatusActive, Action: watchlist.ActionArrest, Births: []watchlist.Birth{{From: born}},
			Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: full, Surname: surname}},
		}
		if !hasNameAndDate(e) {
			continue
		}
		if spared++; f.newTrial(e).condition(e, f.budgets) != watchlist.AlertsAlways {
			t.Errorf("%+v is spared a trial that it would fail", e.Names)
		}
	}
	if spared < 1000 {
		t.Errorf("only %d entries are spared their trial", spared)
	}
}
