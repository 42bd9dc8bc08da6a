package matcher

import (
	"math"
	"slices"
	"sync"

	"vigie/watchlist"
)

// leastFaceLLR is the LLR below which a face raises no lead by itself: strangers look as much alike.
const leastFaceLLR = 1.0

// thresholds are what a search holds its candidates to.
type thresholds struct {
	// papers returns the budgets for papers of a shape. It is safe for concurrent use.
	papers func(probeShape) budgets
	// faces are the operating points, one for each space, at which a face passes whatever the papers say.
	faces []watchlist.OperatingPoint
}

func (q *query) describeShape() probeShape {
	return probeShape{birth: q.probe.Birth.Precision(), nationality: q.probe.Nationality, document: len(q.probe.Documents) > 0}
}

// limitsFor gives the limits that an entry is held to. They do not depend on what the entry cannot compare: one without a date or a
// nationality raises the same leads whatever the traveller's is.
func (q *query) limitsFor(e *watchlist.Entry) limits {
	shape := q.describeShape()
	if !slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return b.Precision() > shape.birth }) {
		shape.birth = watchlist.BirthByDay
	}
	if len(e.Nationalities) == 0 {
		shape.nationality = ""
	}
	b := q.thresholds.papers(shape)
	if q.m.isOwn(e.ID.Origin(), e.Source.IsPublic()) {
		return b.own
	}
	return b.foreign
}

// keepBudgets returns budgetsFor on one make-up, which may be nil. It keeps each result, so that its user goes by the same thresholds
// throughout although the list changes.
func (m *Matcher) keepBudgets(list *watchlist.ListMakeup) func(probeShape) budgets {
	var mu sync.Mutex
	kept := map[probeShape]budgets{}
	return func(shape probeShape) budgets {
		if list == nil {
			return leastBudgets
		}
		mu.Lock()
		defer mu.Unlock()
		b, ok := kept[shape]
		if !ok {
			b = m.budgetsFor(list, shape)
			kept[shape] = b
		}
		return b
	}
}

// holdsWithNationality reports whether papers that state no nationality would refer their holder with each of the entry's too. The
// two have their own thresholds, and a lead that a true answer would take away is none.
func (q *query) holdsWithNationality(s *suspect) bool {
	if q.probe.Nationality != "" || len(q.probe.Names) == 0 || q.m.c.Biographics == nil {
		return true
	}
	with, probe := *q, *q.probe
	with.probe, with.shared = &probe, sharedLines{}
	for _, probe.Nationality = range s.entry.Nationalities {
		if probe.Nationality == "" {
			continue
		}
		if c, ok := with.weigh(s); !ok || !c.AboveThreshold && !c.hasRoom {
			return false
		}
	}
	return true
}

// setThresholds takes the limits for the probe's papers, gives the faces what those leave of the false-alert
// budget, and states the result in the lead. Photos and parents have no bearing on the limits.
func (q *query) setThresholds() {
	target := q.m.target()
	var list *watchlist.ListMakeup
	if len(q.probe.Names) > 0 && q.m.c.Biographics != nil {
		list = q.m.c.Biographics.Makeup()
	}
	t := thresholds{papers: q.m.keepBudgets(list)}
	shape := q.describeShape()
	shown := t.papers(shape)
	shape.birth = watchlist.BirthByDay
	q.lead.Decision = watchlist.LeadDecision{TargetFPIR: target, Threshold: min(t.papers(shape).own.refer, shown.own.refer)}
	if len(q.probes) > 0 {
		t.faces = q.points
		if spent := shown.spent; spent > 0 && size(q.m.spaces) > 0 {
			t.faces = q.pointsAt(target-spent, lowestShift)
		}
		last := len(q.spaces) - 1
		q.lead.Decision.FaceThreshold = max(t.faces[last].Threshold, scoreAtLLR(q.spaces[last].calibration, leastFaceLLR))
	}
	q.thresholds = t
}

// leastLogOdds gives the log odds of papers that are worth an LLR, less what rounding may take off them.
func leastLogOdds(prior, llr float64) float64 {
	return math.Floor(boundedByBorrowing(prior+llr, borrowedOdds)*1e4-1e-3) / 1e4
}

// scoreAtLLR gives the lowest face score, to a thousandth, that is worth an LLR.
func scoreAtLLR(c Calibration, llr float64) float64 {
	low, high := 0, 1000
	for low < high {
		if middle := (low + high) / 2; c.LLR(float64(middle)/1000) >= llr {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return float64(low) / 1000
}
