package matcher

import (
	"math"

	"vigie/watchlist"
)

// leastFaceLLR is the LLR below which a face raises no lead by itself: strangers look as much alike.
const leastFaceLLR = 1.0

// thresholds are what a search holds its candidates to.
type thresholds struct {
	// dated are for the entries that can use no better date of birth than the probe's. They are those of papers with a
	// full date, so an undated entry alerts alike whatever the traveller's date says. shown are for the other entries.
	dated, shown budgets
	// faces are the operating points, one for each space, at which a face passes whatever the papers say.
	faces []watchlist.OperatingPoint
}

// limitsFor gives the limits that an entry is held to.
func (q *query) limitsFor(e *watchlist.Entry) limits {
	b, known := q.thresholds.dated, q.probe.Birth.Precision()
	for _, birth := range e.Births {
		if birth.Precision() > known {
			b = q.thresholds.shown
		}
	}
	if q.m.isOwn(e.ID.Origin(), e.Source.IsPublic()) {
		return b.own
	}
	return b.foreign
}

// findLimits returns the thresholds for the probe's papers, without those of faces.
func (q *query) findLimits() (t thresholds) {
	if len(q.probe.Names) == 0 || q.m.c.Biographics == nil {
		return thresholds{dated: leastBudgets, shown: leastBudgets}
	}
	list := q.m.c.Biographics.Makeup()
	shape := probeShape{birth: watchlist.BirthByDay, nationality: q.probe.Nationality != "", document: len(q.probe.Documents) > 0}
	t.dated = q.m.budgetsFor(list, shape)
	shape.birth = q.probe.Birth.Precision()
	t.shown = q.m.budgetsFor(list, shape)
	return t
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
		with.thresholds = with.findLimits()
		with.thresholds.faces = q.thresholds.faces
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
	t := q.findLimits()
	q.lead.Decision = watchlist.LeadDecision{TargetFPIR: target, Threshold: min(t.dated.own.refer, t.shown.own.refer)}
	if len(q.probes) > 0 {
		t.faces = q.points
		if spent := t.shown.spent; spent > 0 && size(q.m.spaces) > 0 {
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
