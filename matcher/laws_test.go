package matcher

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

func TestLawsOfAnAnswer(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	forEachList(t, func(d *desk, listed, strangers []holder) {
		forecast := d.matcher.ForecastAlerts()
		for _, h := range listed {
			d.wantOneOutcomeInAllForms(h)
			d.wantAgreementToKeepLeads(h)
			d.wantDisagreementToScoreLess(h)
			d.wantForecastToHold(h, forecast(h.entry))

			first, _, _ := strings.Cut(h.given, " ")
			for _, h.given = range []string{first, first + " Bakary"} {
				d.wantOneOutcomeInAllForms(h)
			}
		}
		for _, h := range strangers {
			d.wantOneOutcomeInAllForms(h)
		}
	})
}

func (d *desk) wantOneOutcomeInAllForms(h holder) {
	forms := map[string]*watchlist.Lead{
		"surname first": d.check(h.surname+" "+h.given, h.date, h.showPassport),
		"lower case":    d.check(strings.ToLower(h.surname+", "+h.given), h.date, h.showPassport),
		"manifest":      d.checkManifest(h),
	}
	for name, spelling := range zoneSpellings {
		forms[name+" zone"] = d.checkZone(h, spelling)
	}
	want := d.check(h.fullName(), h.date, h.showPassport).Outcome
	for form, lead := range forms {
		if lead.Outcome != want {
			d.t.Errorf("%s: %s as typed, %s in the form %q", h, want, lead.Outcome, form)
		}
	}
}

func reachesSecondLine(lead *watchlist.Lead, e *watchlist.Entry) bool {
	return slices.ContainsFunc(lead.Candidates, func(c watchlist.Candidate) bool { return c.Entry == e && (c.AboveThreshold || c.Unsettled) })
}

// endsInReferral reports whether papers refer their holder for an entry, with no question about that entry. An unsettled namesake
// is referred only after the questions about other entries, so the traveller says that he cannot answer those.
func (d *desk) endsInReferral(e *watchlist.Entry, full, date string, changes ...func(*watchlist.Probe)) bool {
	var unanswered []string
	changes = append(slices.Clip(changes), func(p *watchlist.Probe) { p.CannotAnswer = unanswered })
	for {
		lead := d.check(full, date, changes...)
		isWaiting := slices.ContainsFunc(lead.Questioned, func(c watchlist.Candidate) bool { return c.Entry == e && c.Unsettled })
		if !isWaiting {
			return reachesSecondLine(lead, e)
		}
		for _, question := range lead.AskFor {
			unanswered = append(unanswered, question.Code)
		}
	}
}

// wantAgreementToKeepLeads tries every set of true additions to a name against the same set with one more.
func (d *desk) wantAgreementToKeepLeads(h holder) {
	additions := []struct {
		name string
		add  func(*watchlist.Probe)
	}{
		{"year", func(p *watchlist.Probe) { p.Birth = born(h.date[:4]) }},
		{"date", func(p *watchlist.Probe) { p.Birth = born(h.date) }},
		{"nationality", func(p *watchlist.Probe) { p.Nationality = h.nationality }},
		{"sex and parents", func(p *watchlist.Probe) { p.Sex, p.Parents = h.entry.Sex, h.entry.Parents }},
	}
	isFound := make([]bool, 1<<len(additions))
	for set := range isFound {
		changes := []func(*watchlist.Probe){listAll}
		for i, a := range additions {
			if set&(1<<i) != 0 {
				changes = append(changes, a.add)
			}
		}
		isFound[set] = d.endsInReferral(h.entry, h.fullName(), "", changes...)
		for i, a := range additions {
			if isFound[set&^(1<<i)] && !isFound[set] {
				d.t.Errorf("%s: adding the %s loses the lead (additions %04b)", h, a.name, set)
			}
		}
	}

	finds := func(full string) bool { return d.endsInReferral(h.entry, full, h.date[:4], listAll) }
	if h.alias == "" || !finds(h.alias) && !finds(h.fullName()) {
		return
	}
	for _, both := range []string{"%s dit %s", "%s alias %s", "%s (%s)"} {
		if full := fmt.Sprintf(both, h.fullName(), strings.ReplaceAll(h.alias, ",", "")); !finds(full) {
			d.t.Errorf("%s: %q loses the lead", h, full)
		}
	}
}

func listAll(p *watchlist.Probe) { p.Limit = MaxLimit }

func (d *desk) wantDisagreementToScoreLess(h holder) {
	weigh := func(change func(*watchlist.Probe)) float64 {
		investigate := func(p *watchlist.Probe) {
			p.Purpose, p.FirstLine, p.Parents = watchlist.PurposeInvestigation, false, h.entry.Parents
		}
		for _, c := range d.check(h.fullName(), h.date, h.showPassport, listAll, investigate, change).Candidates {
			if c.Entry == h.entry {
				return c.LogOdds
			}
		}
		return math.Inf(-1)
	}
	agreeing := weigh(func(*watchlist.Probe) {})
	for what, change := range map[string]func(*watchlist.Probe){
		"another day":              func(p *watchlist.Probe) { p.Birth.From.Day-- },
		"a default day":            func(p *watchlist.Probe) { p.Birth = born(h.date[:4] + "-01-01") },
		"another year":             func(p *watchlist.Probe) { p.Birth.From.Year -= 7 },
		"another sex":              func(p *watchlist.Probe) { p.Sex = watchlist.SexFemale },
		"a neighbour's passport":   func(p *watchlist.Probe) { p.Nationality = "GMB" },
		"a distant passport":       func(p *watchlist.Probe) { p.Nationality = "PER" },
		"other parents":            namesParents("Gorgui", "Awa Seck"),
		"a slip in the surname":    func(p *watchlist.Probe) { p.Names[0].Full = h.given + " Q" + h.surname },
		"a slip in the given name": func(p *watchlist.Probe) { p.Names[0].Full = "Q" + h.fullName() },
		"another given name":       func(p *watchlist.Probe) { p.Names[0].Full = "Wenceslas " + h.surname },
	} {
		most := agreeing
		if h.alias != "" && strings.Contains(what, "slip") { // The slip may be one of the alias too.
			most = max(most, weigh(func(p *watchlist.Probe) { p.Names[0].Full = h.alias }))
		}
		if got := weigh(change); got > most+1e-9 {
			d.t.Errorf("%s: %.3f with %s, %.3f without", h, got, what, most)
		}
	}
}

func (d *desk) wantForecastToHold(h holder, forecast watchlist.AlertForecast) {
	if forecast.When != watchlist.AlertsAlways && !forecast.AsNamesake {
		return
	}
	for _, full := range []string{h.fullName(), h.surname + " " + h.given} {
		if !reachesSecondLine(d.check(full, h.date, h.showPassport, listAll), h.entry) {
			d.t.Errorf("%s: not found as %q, against the forecast %+v", h, full, forecast)
		}
	}
}
