package matcher

import (
	"maps"
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
)

func knownAs(alias string) func(*watchlist.Entry) {
	return func(e *watchlist.Entry) {
		e.Names = append(e.Names, watchlist.Name{Kind: watchlist.NameAlias, Full: alias})
	}
}

// TestAnswersOnAListOfOne tries each rule against both harms.
func TestAnswersOnAListOfOne(t *testing.T) {
	for _, c := range []struct{ listed, alias, listedDate, shown, date, want string }{
		{"Mamadou NDIAYE", "", "", "Mamadou Ndiaye", "1987-02-11", "namesake"},
		{"Mamadou NDIAYE", "", "", "Njie Momodou", "", "namesake"},
		{"Mamadou NDIAYE", "", "1985-06-03", "Mamadou Ndiaye", "1987-02-11", "none"},
		{"Mamadou", "", "", "Mamadou", "1987-02-11", "none"},
		{"Kamal UDDIN", "", "1987-02-11", "UDDIN KAMAL", "1987-02-11", "refer"},
		{"ALLAH Nasr", "", "1987-02-11", "Nasr Allah", "1987-02-11", "refer"},
		{"Ümit GÜNDÜZ", "", "", "GUXXNDUXXZ UXXMIT", "1987-02-11", "refer"},
		{"Mamadou NDIAYE", "Boy Joal", "", "Mamadou Ndiaye dit Boy Joal", "", "refer"},
		{"Mamadou NDIAYE", "Boy Joal", "", "Mamadou Ndiaye Boy Joal", "", "refer"},
		{"Maïssa POUYE", "", "1987-09-23", "Moussa Pouye", "1987-02-11", "none"},
		{"Maïssa POUYE", "", "1987-02-11", "Moussa Pouye", "1987-02-11", "refer"},
		{"Maïssa POUYE", "", "1987", "Meissa Pouye", "1987-02-11", "refer"},
		{"Amadou POUYE", "", "1987", "Mamadou Pouye", "1987-02-11", "none"},
		{"Moussa POUYE", "", "1987", "Mpussa Pouye", "1987-02-11", "refer"},
		{"Lansana BANGOURA", "", "1996", "Lansana Bangoura", "1987-02-11", "none"},
		{"Lansana BANGOURA", "", "1988", "Lansana Bangoura", "1987-02-11", "refer"},
		{"Wenceslas TENDENG", "", "1996", "Wenceslas Tendeng", "1987-02-11", "refer"},
		{"Ali OTIENO", "Ali Ahmed", "1987", "Alia Rashed Ahmed", "1987-02-11", "none"},
		{"Ali OTIENO", "Ali Ahmed", "1987", "Ahmed Al-Jubouri", "1987-02-11", "none"},
		{"Ali OTIENO", "Ali Ahmed", "1987", "Fahad Ali Ahmed Al Marri", "1987-02-11", "none"},
		{"Ali OTIENO", "Ali Ahmed", "1987-02-11", "Fahad Ali Ahmed Al Marri", "1987-02-11", "refer"},
		{"Ali OTIENO", "Ali Ahmed", "1987", "Ali Ahmed Otieno", "1987-02-11", "refer"},
	} {
		d := newDesk(t)
		if c.alias == "" {
			d.list(c.listed, c.listedDate)
		} else {
			d.list(c.listed, c.listedDate, knownAs(c.alias))
		}
		lead := d.check(c.shown, c.date)
		got := string(lead.Outcome)
		if len(lead.Candidates) > 0 && lead.Candidates[0].Unsettled {
			got = "namesake"
		}
		if got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestExactNameWhileTheBudgetHasRoom(t *testing.T) {
	d := newDesk(t)
	e := d.list("Mamadou NDIAYE", "")
	supervisor := func(p *watchlist.Probe) { p.FirstLine = false }
	check := func(change ...func(*watchlist.Probe)) *watchlist.Lead {
		return d.check("Mamadou Ndiaye", "1931-02-11", change...)
	}
	if !d.matcher.ForecastAlerts()(e).AsNamesake || !reachesSecondLine(check(), e) {
		t.Error("the only listed name passes")
	}
	e.Action = watchlist.ActionDiscreetCheck
	if lead := check(); lead.Outcome != watchlist.OutcomeNone || len(lead.Withheld) != 1 || !lead.Withheld[0].Unsettled {
		t.Errorf("a discreet check: %s, withheld %+v", lead.Outcome, lead.Withheld)
	}
	e.Action = watchlist.ActionArrest

	d.fill(rand.New(rand.NewPCG(4, 4)), 600)
	if lead := check(); lead.Outcome != watchlist.OutcomeNone || len(lead.Cues) > 0 || d.matcher.ForecastAlerts()(e).AsNamesake {
		t.Errorf("an officer, on a long list: %s, cues %+v", lead.Outcome, lead.Cues)
	}
	if lead := check(supervisor); len(lead.Cues) != 1 || lead.Cues[0].Code != CueCommonName || lead.Cues[0].Entry != e.ID {
		t.Errorf("a supervisor, on a long list: cues %+v", lead.Cues)
	}
	outsider := func(p *watchlist.Probe) { p.Hidden = func(*watchlist.Entry) bool { return true } }
	if lead := check(supervisor, outsider); len(lead.Cues) > 0 {
		t.Errorf("another service is told of a hidden entry: %+v", lead.Cues)
	}
}

func TestSkippedQuestionNamesTheNamesakeWhoWaitsForIt(t *testing.T) {
	d := newDesk(t)
	waiting := d.list("Mamadou NDIAYE", "")
	asked := d.list("Mamadou NDIAYE", "", d.photo(0))
	d.list("Mamadou NDIAYE", "1955-06-03")

	lead := d.check("Mamadou Ndiaye", "1987-02-11")
	d.want("the officer", lead, "need_more")
	isUnsettled := map[watchlist.EntryID]bool{}
	for _, c := range lead.Questioned {
		isUnsettled[c.Entry.ID] = c.Unsettled
	}
	if want := map[watchlist.EntryID]bool{waiting.ID: true, asked.ID: false}; !maps.Equal(isUnsettled, want) {
		t.Errorf("the second line would learn of %v, want %v", isUnsettled, want)
	}
}

func TestInvestigationShowsTheBearersOfAWord(t *testing.T) {
	d := newDesk(t)
	d.list("Bakary TENDENG", "1982")
	d.list("Jean Baptiste Aliou Sékou TENDENG", "")
	d.list("Bakary SECK", "")
	investigate := func(p *watchlist.Probe) { p.Purpose, p.FirstLine = watchlist.PurposeInvestigation, false }
	d.want("an investigation", d.check("Tendeng", "", investigate), "none 1:weak 2:weak")
	d.want("a border check", d.check("Tendeng", ""), "none")
}
