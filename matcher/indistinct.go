package matcher

import (
	"cmp"
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// ForecastAlerts returns a function that says when an entry alerts, on the list as it is at this call.
func (m *Matcher) ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast {
	var list *watchlist.ListMakeup
	if m.c.Biographics != nil {
		list = m.c.Biographics.Makeup()
	}
	return m.newForecaster(list).forecast
}

// ToAdd names what would make an entry alert whose person could pass with a new passport and no question.
// It returns nil for any other entry.
func (m *Matcher) ToAdd(e *watchlist.Entry) []watchlist.Settle {
	if m.c.Biographics == nil || hasNameAndDate(e) {
		return nil
	}
	// An empty entry's profile gives the length of the list, and no name has to be read for it.
	entries := m.c.Biographics.Profile(&watchlist.Entry{}).Entries
	return m.newForecaster(m.recentMakeup(entries)).forecast(e).ToAdd
}

// forecaster tries an entry's own person at a first line's desk, by the code that decides real searches.
type forecaster struct {
	m *Matcher
	// budgets are those of papers with a full date, whatever the shape says of the date.
	budgets func(probeShape) budgets
}

func (m *Matcher) newForecaster(list *watchlist.ListMakeup) *forecaster {
	// The second encoder's gallery counts towards the budget. A node that can't take it can't search either.
	if now, release, err := m.held(); err == nil {
		defer release()
		m = now
	}
	kept := m.keepBudgets(list)
	return &forecaster{m: m, budgets: func(shape probeShape) budgets {
		shape.birth = watchlist.BirthByDay
		return kept(shape)
	}}
}

// findBudgetsAlone returns the budgets as they would be without foreign entries.
func (f *forecaster) findBudgetsAlone(shape probeShape) budgets {
	b := f.budgets(shape)
	b.own = b.alone
	return b
}

// conditions lists the alert conditions from the best to the worst.
var conditions = []watchlist.AlertCondition{
	watchlist.AlertsAlways, watchlist.AlertsAfterQuestion, watchlist.AlertsWithDocument, watchlist.AlertsNever,
}

func isWorse(a, b watchlist.AlertCondition) bool {
	return slices.Index(conditions, a) > slices.Index(conditions, b)
}

func (f *forecaster) forecast(e *watchlist.Entry) (out watchlist.AlertForecast) {
	if e.IsOwnerUnknown() {
		return watchlist.AlertForecast{IsFixed: true} // There is no person to find.
	}
	local := f.budgets(probeShape{document: true})
	if local.floor > f.m.target() {
		out.FloorOverBudget = min(1, local.floor)
	}
	out.ByFace = f.m.forecastFaces(e)
	if hasNameAndDate(e) {
		out.When, out.IsFixed = watchlist.AlertsAlways, true
		return out
	}
	t := f.newTrial(e)
	plain := *e
	plain.AlertOverride = nil
	out.When = t.condition(&plain, f.budgets)
	if out.When.Indistinct() {
		out.ToAdd = t.toAdd(&plain, f.budgets)
		out.AsNamesake = !e.AlertsAnyway() && t.reachesSecondLine(&plain, f.budgets)
	}
	switch {
	case e.AlertsAnyway():
		out.When = watchlist.AlertsAlways
	case out.When != watchlist.AlertsAlways:
		out.Displaced = isWorse(out.When, t.condition(&plain, f.findBudgetsAlone))
	}
	if out.When == watchlist.AlertsAfterQuestion {
		bare := withoutDescent(plain)
		out.ReliesOnWord = t.condition(bare, f.budgets).Indistinct() && !t.reachesSecondLine(bare, f.budgets)
	}
	return out
}

// hasNameAndDate reports whether an entry's own person meets the floor on any list, which spares most entries their trial.
func hasNameAndDate(e *watchlist.Entry) bool {
	own := findOwnName(e)
	if bestPrecision(e) != fullDate || len(own) == 0 || own[0].Truncated {
		return false
	}
	return slices.ContainsFunc(names.Split(own[0]), func(word names.Raw) bool { return len(word.Text) > 1 })
}

// forecastFaces says whether a search by face compares an entry, and with how good a photo.
func (m *Matcher) forecastFaces(e *watchlist.Entry) watchlist.FaceCondition {
	best := watchlist.FaceNoPhoto
	for i := range e.Faces {
		face, model := &e.Faces[i], m.c.Gallery.Model()
		switch {
		case face.Model != model && !watchlist.ModelHasPart(face.Model, model):
		case face.Limitation() == "":
			best = watchlist.FaceGood
		case best == watchlist.FaceNoPhoto:
			best = watchlist.FaceWeak
		}
	}
	switch {
	case best == watchlist.FaceNoPhoto:
		return best
	case m.targetFor(e) == 0:
		return watchlist.FaceOfMinor
	case m.c.FacesOff != nil && m.c.FacesOff():
		return watchlist.FaceSuspended
	}
	return best
}

// withoutDescent gives an entry without what a traveller can lie about: parents and places of birth.
func withoutDescent(e watchlist.Entry) *watchlist.Entry {
	e.Parents = watchlist.Parents{}
	e.Births = slices.Clone(e.Births)
	for i := range e.Births {
		e.Births[i].Place = ""
	}
	return &e
}

// trial tries variants of one entry. They bear the same names, so the names are prepared and counted once.
type trial struct {
	m      *Matcher
	table  *names.Table
	names  compareWithEntry
	counts listCounts
}

func (f *forecaster) newTrial(e *watchlist.Entry) trial {
	table := f.m.c.NameTable()
	compare := f.m.compare.names(f.m.shareTokens(table), findOwnName(e))
	return trial{m: f.m, table: table, names: compare, counts: newListCounts(f.m.c.Biographics)}
}

// findOwnName returns an entry's first name that is no weak alias, or nothing.
func findOwnName(e *watchlist.Entry) []watchlist.Name {
	i := slices.IndexFunc(e.Names, func(n watchlist.Name) bool { return n.Kind != watchlist.NameWeak })
	if i < 0 {
		return nil
	}
	return e.Names[i : i+1]
}

func (t trial) newQuery(p *watchlist.Probe, b func(probeShape) budgets) *query {
	return &query{
		m: t.m, probe: p, spaces: t.m.spaces, table: t.table, thresholds: thresholds{papers: b},
		lead: &watchlist.Lead{Stamp: watchlist.ListStamp{Connected: true}}, load: &loader{now: t.m.c.Clock()},
		names: t.names, counts: t.counts,
	}
}

// reachesSecondLine reports whether all papers that an entry's person may hold refer him, at least as a namesake.
func (t trial) reachesSecondLine(e *watchlist.Entry, b func(probeShape) budgets) bool {
	return !slices.ContainsFunc(ownPapers(e), func(p watchlist.Probe) bool {
		c, ok := t.newQuery(&p, b).weigh(&suspect{entry: e})
		return !ok || !c.AboveThreshold && !c.hasRoom
	})
}

// condition is the worst that becomes of the papers that an entry's person may hold.
func (t trial) condition(e *watchlist.Entry, b func(probeShape) budgets) watchlist.AlertCondition {
	worst := watchlist.AlertsAlways
	for _, p := range ownPapers(e) {
		q := t.newQuery(&p, b)
		switch c, ok := q.weigh(&suspect{entry: e}); {
		case ok && c.AboveThreshold:
		case ok && len(c.questions) > 0 && !q.isDiscreet(e):
			worst = watchlist.AlertsAfterQuestion
		case slices.ContainsFunc(e.Documents, identifies):
			return watchlist.AlertsWithDocument
		default:
			return watchlist.AlertsNever
		}
	}
	return worst
}

// ownPapers lists new passports that agree with an entry: in its first name that is no weak alias, for each of its
// nationalities, and with each kind of date that its best date of birth allows.
func ownPapers(e *watchlist.Entry) (out []watchlist.Probe) {
	p := watchlist.Probe{FirstLine: true, Documents: []watchlist.Document{{Type: "passport", Number: newNumber}}}
	p.Names = findOwnName(e)
	p.Checked = []int{0}
	for _, d := range e.Documents {
		d.Number = newNumber
		p.Documents = append(p.Documents, d)
	}
	nationalities := e.Nationalities
	if len(nationalities) == 0 {
		nationalities = []watchlist.Country{e.ID.Origin()}
	}
	for _, p.Nationality = range nationalities {
		for _, p.Birth.From = range ownDates(e) {
			out = append(out, p)
		}
	}
	return out
}

// newNumber stands for the number of a document that no entry lists.
const newNumber = "ZQ7XW3KV9J"

// ownDates gives the full dates that papers may show for an entry's best date of birth: that date, or an ordinary
// day and a register's default day within it.
func ownDates(e *watchlist.Entry) []watchlist.PartialDate {
	best := bestPrecision(e)
	i := slices.IndexFunc(e.Births, func(b watchlist.Birth) bool { return precision(b) == best })
	if best == 0 {
		return []watchlist.PartialDate{{Year: 1990, Month: 6, Day: 15}}
	}
	d := e.Births[i].From
	return slices.Compact([]watchlist.PartialDate{
		{Year: d.Year, Month: cmp.Or(d.Month, 6), Day: cmp.Or(d.Day, 15)},
		{Year: d.Year, Month: cmp.Or(d.Month, 1), Day: cmp.Or(d.Day, 1)},
	})
}

// toAdd names what an indistinct entry lacks and would be helped by. A photo or parents help only where the name is
// rare enough for a question, and the first line may be asked about the entry.
func (t trial) toAdd(e *watchlist.Entry, b func(probeShape) budgets) (out []watchlist.Settle) {
	if !slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return b.Precision() == watchlist.BirthByDay }) {
		out = appendSettle(out, watchlist.SettleBirthOfListed)
	}
	with := *e
	with.Faces = []watchlist.Face{{Model: t.m.c.Gallery.Model(), Template: []byte{0}}}
	asked := !t.condition(&with, b).Indistinct()
	if len(out) == 0 || asked && !slices.ContainsFunc(e.Faces, t.m.comparable) {
		out = appendSettle(out, watchlist.SettlePhotoOfListed)
	}
	if asked && (names.IsPlaceholder(e.Parents.Father) || names.IsPlaceholder(e.Parents.Mother)) {
		out = appendSettle(out, watchlist.SettleParentsOfListed)
	}
	return out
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
// has changed by more than an eighth since. A flag is advice, and deriving a threshold anew for
// each entry that is written would slow the writes down.
func (m *Matcher) recentMakeup(entries int) *watchlist.ListMakeup {
	if last := m.thresholds.lastMakeup(); last != nil && 8*max(entries-last.Entries, last.Entries-entries) < entries {
		return last
	}
	return m.c.Biographics.Makeup()
}
