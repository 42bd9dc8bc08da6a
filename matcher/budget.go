package matcher

import (
	"math"
	"sync"

	"vigie/matcher/score"
	"vigie/watchlist"
)

const (
	// leastThreshold is the lowest threshold on the fused evidence, as an LLR. A list of a few entries
	// could afford any, but evidence that one stranger in a thousand shares singles nobody out.
	leastThreshold = 3.0
	// leastToAsk is the same for a question: papers that one stranger in thirty shares are not worth one.
	leastToAsk = 1.5
	// mostForFaces is the largest share of the false-alert budget that is kept for faces by themselves, which alone
	// find a person under false papers. A short gallery gets less: enoughFMR for each of its templates.
	mostForFaces = 1.0 / 3
	enoughFMR    = 1e-4
	// roomShare is the share of the false-alert budget up to which it has room for exact namesakes. The rest is a margin: a short
	// list says little of how common the commonest names are at a post.
	roomShare = 0.5
	// ownShare is the share of each budget that a country's own entries keep.
	ownShare = 0.5
	// agreeingShare is the share of the questions that papers without any disagreement keep. On a long list, namesakes of
	// other nationalities would otherwise use up the questions that find a person under his own papers.
	agreeingShare = 0.85
	// leastToPrefer is the LLR below which agreeing papers lose that preference. The commonest names would cost many
	// questions, and find fewer persons than the same questions do among the holders of second passports.
	leastToPrefer = 2.4
	// predictedQuestions is the share of the budget for questions that the prediction spends. The rest is left for what
	// it omits: merely similar names, and married names.
	predictedQuestions = 0.95
)

// limits are the least LLRs at which the fused evidence refers a traveller, and at which papers raise a question.
// askDisagreeing stands for ask where nationality or date of birth disagrees.
// namesake is the same for an exact name with nothing against it. It is below refer while the budget has room.
type limits struct{ refer, namesake, ask, askDisagreeing float64 }

// budgets say how the budgets for false alerts and for questions are spent on probes of one shape.
type budgets struct {
	// own is for the country's own entries, foreign for those of partners and public lists. alone is what own
	// would be if the foreign entries spent nothing.
	own, foreign, alone limits
	// spent is how much of the budget for false alerts the floor and the fused evidence are expected to take.
	spent float64
	// floor is the share of strangers who have a listed name and its full date of birth.
	floor float64
}

// leastBudgets hold where nothing is known of the list, or the probe has no name.
var leastBudgets = func() budgets {
	l := limits{refer: leastThreshold, namesake: leastThreshold, ask: leastToAsk, askDisagreeing: leastToAsk}
	return budgets{own: l, foreign: l, alone: l}
}()

// budgetKey is all that budgets depend on besides the list's make-up.
type budgetKey struct {
	shape probeShape
	// alerts and questions are the shares of strangers who may be referred by the fused evidence, and asked.
	alerts, questions float64
	// calibration is the version of the face calibration, "" when no face is listed.
	calibration string
}

// thresholdCache keeps the budgets for the present make-up of the list.
type thresholdCache struct {
	mu      sync.Mutex
	list    *watchlist.ListMakeup
	budgets map[budgetKey]budgets
}

func (c *thresholdCache) lastMakeup() *watchlist.ListMakeup {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.list
}

// isOwn reports whether an entry is the country's own: neither a partner's nor from a public list.
func (m *Matcher) isOwn(owner watchlist.Country, public bool) bool {
	return !public && (m.c.Country == "" || owner == m.c.Country)
}

// budgetsFor is spendBudgets, computed once for each make-up and shape.
func (m *Matcher) budgetsFor(list *watchlist.ListMakeup, shape probeShape) budgets {
	index, isByNationality := m.c.Biographics.(travellerIndex)
	if isByNationality {
		shape.nationality = watchlist.GroupRareNationality(shape.nationality, index.Nationals(shape.nationality).Count)
	}
	target, templates := m.target(), size(m.spaces)
	key := budgetKey{shape: shape, alerts: target - min(mostForFaces*target, enoughFMR*float64(templates))}
	key.questions = predictedQuestions * m.c.TargetAskRate
	if templates > 0 {
		key.calibration = m.spaces[0].calibration.Version()
	}
	c := m.thresholds
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.list != list {
		c.list, c.budgets = list, map[budgetKey]budgets{}
	}
	b, ok := c.budgets[key]
	if !ok {
		if isByNationality && shape.nationality != "" {
			list = index.MakeupFor(shape.nationality)
		}
		b = m.spendBudgets(list, key)
		c.budgets[key] = b
	}
	return b
}

// spendBudgets finds the lowest limits that keep to both budgets.
func (m *Matcher) spendBudgets(list *watchlist.ListMakeup, key budgetKey) (b budgets) {
	var faces []score.Chance
	if key.calibration != "" {
		faces = faceChances(m.spaces[0].calibration)
	}
	isOwn := func(e watchlist.EntryProfile) bool { return m.isOwn(e.Owner, e.Public) }
	isForeign := func(e watchlist.EntryProfile) bool { return !isOwn(e) }
	own, ownAgreeing, ownExact := predictPapers(list, key.shape, faces != nil, isOwn)
	foreign, foreignAgreeing, foreignExact := predictPapers(list, key.shape, faces != nil, isForeign)

	alerts, foreignAlerts := own.alerts(faces), foreign.alerts(faces)
	b.floor = alerts[floorBin] + foreignAlerts[floorBin]
	room := roomShare * key.alerts
	b.own.namesake, b.foreign.namesake, _ = divideBudget(alerts.withNamesakes(ownExact), foreignAlerts.withNamesakes(foreignExact), room, 0)
	b.alone.namesake, _ = alerts.withNamesakes(ownExact).thresholdFor(room, 0)
	alerts.payForNamesakes(ownExact, b.own.namesake)
	foreignAlerts.payForNamesakes(foreignExact, b.foreign.namesake)
	b.own.refer, b.foreign.refer, b.spent = divideBudget(alerts, foreignAlerts, key.alerts, leastThreshold)
	ownQuestions, foreignQuestions := own.questions(b.own.refer), foreign.questions(b.foreign.refer)
	b.own.ask, b.foreign.ask, _ = divideBudget(ownQuestions, foreignQuestions, key.questions, leastToAsk)
	b.alone.refer, _ = alerts.thresholdFor(key.alerts, leastThreshold)
	b.alone.ask, _ = own.questions(b.alone.refer).thresholdFor(key.questions, leastToAsk)

	b.own.divideQuestions(own, ownAgreeing)
	b.foreign.divideQuestions(foreign, foreignAgreeing)
	b.alone.divideQuestions(own, ownAgreeing)
	return b
}

// divideQuestions divides the questions that l.ask would raise between the papers that agree and the others.
func (l *limits) divideQuestions(all, agreeing prediction) {
	first, rest := agreeing.questions(l.refer), all.questions(l.refer)
	_, budget := rest.thresholdFor(math.Inf(1), l.ask)
	l.askDisagreeing = l.ask
	llr, spent := first.thresholdFor(agreeingShare*budget, leastToPrefer)
	if llr >= l.ask {
		return
	}
	for bin := range rest {
		rest[bin] -= first[bin]
	}
	l.askDisagreeing, _ = rest.thresholdFor(budget-spent, l.ask)
	l.ask = llr
}

// divideBudget gives the thresholds of own and foreign entries, and what they spend together. One threshold serves
// both, which finds the most, unless it leaves the own entries less than ownShare could buy them.
func divideBudget(own, foreign *histogram, budget, least float64) (ownLLR, foreignLLR, spent float64) {
	both := *own
	both.add(foreign, lowestLLR, math.Inf(1))
	joint, spent := both.thresholdFor(budget, least)
	ownLLR, ownSpent := own.thresholdFor(ownShare*budget, least)
	if ownLLR >= joint {
		return joint, joint, spent
	}
	foreignLLR, spent = foreign.thresholdFor(budget-ownSpent, least)
	return ownLLR, foreignLLR, ownSpent + spent
}
