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
	// leastFaceLLR is the LLR below which a face raises no lead by itself: strangers look as much alike.
	leastFaceLLR = 1.0
	// faceShare is the least share of the false-alert budget that goes to faces when a probe has a
	// photo and a name. Faces get the larger part because they alone find a person under false papers.
	faceShare = 0.7
)

// thresholds are what a search holds its candidates to.
type thresholds struct {
	// llr is the least fused evidence that passes, and logOdds the same as Candidate.LogOdds.
	llr, logOdds float64
	// faces are the operating points, one for each space, at which a face passes whatever the papers say.
	faces []watchlist.OperatingPoint
}

// thresholdCache keeps the false-alert predictions for the present make-up of the list.
type thresholdCache struct {
	mu          sync.Mutex
	list        *watchlist.ListMakeup
	predictions map[probeShape]*histogram
}

// predict is predictFalseAlerts, computed once for each make-up and shape.
func (c *thresholdCache) predict(list *watchlist.ListMakeup, shape probeShape, faces Calibration) *histogram {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.list != list {
		c.list, c.predictions = list, map[probeShape]*histogram{}
	}
	if c.predictions[shape] == nil {
		var chances []score.Chance
		if shape.calibration != "" {
			chances = faceChances(faces)
		}
		c.predictions[shape] = predictFalseAlerts(list, shape, chances)
	}
	return c.predictions[shape]
}

func (c *thresholdCache) lastMakeup() *watchlist.ListMakeup {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.list
}

// papersThreshold gives the least fused evidence, as an LLR, at which probes of a shape keep to a
// share of the budget, and the share of strangers who are expected to reach it.
func (m *Matcher) papersThreshold(list *watchlist.ListMakeup, shape probeShape, budget float64) (llr, spent float64) {
	return m.thresholds.predict(list, shape, m.spaces[0].calibration).thresholdFor(budget, leastThreshold)
}

// setThresholds divides the false-alert budget between the fused evidence and faces by themselves,
// and states the result in the lead. What the fused evidence does not spend goes to the faces.
func (q *query) setThresholds() {
	target := q.m.target()
	faces := len(q.probes) > 0
	t := thresholds{llr: leastThreshold}
	spent := 0.0
	if len(q.probe.Names) > 0 && q.m.c.Biographics != nil {
		q.makeup = q.m.c.Biographics.Makeup()
		shape := probeShape{birth: q.probe.Birth.Precision(), nationality: q.probe.Nationality != "", sex: q.probe.Sex != ""}
		budget := target
		if faces && size(q.m.spaces) > 0 {
			shape.calibration, budget = q.m.spaces[0].calibration.Version(), target*(1-faceShare)
		}
		t.llr, spent = q.m.papersThreshold(q.makeup, shape, budget)
	}
	t.logOdds = leastLogOdds(q.prior(), t.llr)
	q.lead.Decision = watchlist.LeadDecision{TargetFPIR: target, Threshold: t.llr}
	if faces {
		t.faces = q.points
		if spent > 0 && size(q.m.spaces) > 0 {
			t.faces = q.pointsAt(target - spent)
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
