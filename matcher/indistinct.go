package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// ToAdd names what an entry lacks when it singles nobody out, and returns nil for any other entry.
// An entry singles nobody out when it has no photo and no document, and its name and date of birth
// would not reach the threshold even for a traveller whose papers agree with them.
func (m *Matcher) ToAdd(e *watchlist.Entry) []watchlist.Settle {
	if m.c.Biographics == nil || len(e.Faces) > 0 || slices.ContainsFunc(e.Documents, identifies) {
		return nil
	}
	profile := m.c.Biographics.Profile(e)
	list := m.recentMakeup(profile.Entries)
	cal := score.Shipped()
	best := 0.0
	for _, words := range profile.Names {
		best = max(best, cal.NameChances(words, list.ShortNames)[0].LLR)
	}
	birth := 0.0
	for _, b := range e.Births {
		ev, _ := score.CompareBirth(b, e.Births)
		birth = max(birth, ev.LLR)
	}
	best += birth
	if profile.HasNationality {
		same, _ := cal.NationalityChances(list.SameNationality)
		best += same.LLR
	}
	if threshold, _ := m.papersThreshold(list, probeShape{birth: watchlist.BirthByDay, nationality: true}, m.target()); best >= threshold {
		return nil
	}
	var out []watchlist.Settle
	if profile.Birth != watchlist.BirthByDay {
		out = appendSettle(out, watchlist.SettleBirthOfListed)
	}
	return appendSettle(appendSettle(out, watchlist.SettlePhotoOfListed), watchlist.SettleDocumentOfListed)
}

// namesakeShare is the share of strangers who bear a name of the entry and whose date of birth does
// not contradict it: those who are shown the entry when it is made to alert anyway.
func (m *Matcher) namesakeShare(e *watchlist.Entry) float64 {
	if m.c.Biographics == nil {
		return 0
	}
	profile := m.c.Biographics.Profile(e)
	list := m.recentMakeup(profile.Entries)
	cal := score.Shipped()
	names, births := 0.0, 0.0
	for _, words := range profile.Names {
		for _, c := range cal.NameChances(words, list.ShortNames) {
			names += c.Share
		}
	}
	for _, c := range cal.BirthChances(profile.Birth, score.Smooth(profile.SameYear, cal.SameYear())) {
		if c.LLR > contradicts {
			births += c.Share
		}
	}
	return min(1, names*births)
}

// recentMakeup gives the make-up that the last threshold was derived from, unless the list's length
// has changed by more than a hundredth since. A flag is advice, and deriving a threshold anew for
// each entry that is written would slow the writes down.
func (m *Matcher) recentMakeup(entries int) *watchlist.ListMakeup {
	if last := m.thresholds.lastMakeup(); last != nil && 100*max(entries-last.Entries, last.Entries-entries) < entries {
		return last
	}
	return m.c.Biographics.Makeup()
}

// ForecastAlerts returns a function that says when an entry alerts, on the list as it is at this call.
func (m *Matcher) ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast {
	return func(e *watchlist.Entry) watchlist.AlertForecast {
		out := watchlist.AlertForecast{When: watchlist.AlertsAlways, ToAdd: m.ToAdd(e)}
		if len(out.ToAdd) > 0 && !e.AlertsAnyway() {
			out.When = watchlist.AlertsNever
		}
		return out
	}
}
