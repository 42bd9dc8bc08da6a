package models

import "math"

// AddMargin gives the false match rate that a calibration states for a counted one. Rates of 1e-3 and below are multiplied
// by margin, which raises the thresholds of searches. Rates of 1e-2 and above stay as they were counted, and the factor
// grows evenly in between, so that rates keep their order for a margin below 10.
func AddMargin(rate, margin float64) float64 {
	share := min(max(math.Log10(1e-2/rate), 0), 1)
	return rate * math.Pow(max(margin, 1), share)
}

// CountedThreshold is ThresholdAtFMR without the margin: the score that a share fmr of the cohort's strangers reached.
func (c *Calibration) CountedThreshold(fmr float64) float64 {
	for _, p := range c.data.Parts {
		fmr = AddMargin(fmr, p.Margin)
	}
	return c.ThresholdAtFMR(fmr)
}
