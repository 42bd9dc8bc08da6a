package matcher

import (
	"math"
	"testing"

	"vigie/watchlist"
)

// countedCalibration has its threshold at 0.6, and expects the neighbours of a face at 0.3.
type countedCalibration struct{ Calibration }

func (countedCalibration) CountedThreshold(float64) float64 { return 0.3 }

func (countedCalibration) OperatingPoint(float64, int) (fmr, threshold float64) { return 1e-5, 0.6 }

func (countedCalibration) LLR(score float64) float64 { return 10 * (score - 0.3) }

func TestThresholdFollowsTheNeighbours(t *testing.T) {
	for name, c := range map[string]struct {
		strangers, copies           int
		neighbours, best, threshold float64
	}{
		"an ordinary face":           {400, 1, 0.3, 0.62, 0.6},
		"a face like many":           {400, 1, 0.36, 0.62, 0.66},
		"a face like all":            {400, 1, 0.55, 0.8, 0.72},
		"a face like few":            {400, 1, 0.26, 0.55, 0.53},
		"a face like none":           {400, 1, 0, 0.48, 0.5},
		"a short list":               {100, 1, 0.36, 0.62, 0.6},
		"listed by fifteen partners": {400, 15, 0.3, 0.62, 0.6},
		"listed twenty times":        {400, 20, 0.3, 0.62, 0.6},
	} {
		t.Run(name, func(t *testing.T) {
			d := newPhotoDesk(t, func(c *Config) { c.Calibration = countedCalibration{c.Calibration} })
			for i := range c.strangers {
				d.add(i+1, c.neighbours)
			}
			for i := range c.copies {
				d.add(1000+i, c.best)
			}
			lead := d.check("", "", goodPhoto)
			if got := lead.OperatingPoint.Threshold; math.Abs(got-c.threshold) > 1e-9 {
				t.Errorf("the threshold is %v, want %v", got, c.threshold)
			}
			isFound := c.best >= c.threshold
			if (lead.Outcome == watchlist.OutcomeRefer) != isFound {
				t.Errorf("the outcome is %s", lead.Outcome)
			}

			// The recorded threshold gives the same answer once the neighbours are erased.
			for i := range c.strangers {
				delete(d.faces, id(i+1))
			}
			replay, err := d.matcher.Replay(t.Context(), watchlist.ReplayQuery{
				Templates: lead.Faces, AsOf: lead.Stamp.AppliedIndex, MinScore: &lead.OperatingPoint.Threshold,
				Purpose: watchlist.PurposeBorderCheck, Reason: "a court asks",
			})
			if err != nil || (len(replay.Candidates) == c.copies) != isFound {
				t.Errorf("the replay gives %+v, %v", replay, err)
			}
		})
	}
}

func TestNeighboursDoNotLowerTheThresholdForMinors(t *testing.T) {
	for best, want := range map[float64]bool{0.55: false, 0.62: true} {
		d := newPhotoDesk(t, func(c *Config) {
			c.Calibration = countedCalibration{c.Calibration}
			c.Rules = func() watchlist.SearchRules { return watchlist.SearchRules{TargetFPIR: 0.01, MinorsFPIR: 0.001} }
		})
		for i := range 400 {
			d.add(i+1, 0)
		}
		d.add(1000, best).Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 2015}}}
		lead := d.check("", "", goodPhoto)
		if got := len(lead.Candidates)+len(lead.Withheld) > 0; got != want {
			t.Errorf("at a score of %v the child is found: %v", best, got)
		}
	}
}
