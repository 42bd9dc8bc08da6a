package search

import (
	"context"

	"vigie/matcher/eval"
)

// cohortWithin is the share of the cohort's variance taken for differences
// between photos of one person when there are no photos to measure it on.
const cohortWithin = 0.3

// populations fits what the galleries are drawn from.
func (b *bench) populations(context.Context) (err error) {
	if b.composite, err = fitComposite(b.Groups); err != nil {
		return err
	}
	if b.composite == nil {
		b.note("the recommended models were left out: no real templates of theirs")
	}
	if len(b.Groups) == 0 {
		b.note("no real templates: the galleries are drawn from the calibration's cohort")
		b.fitted, err = eval.CohortPopulation(b.cal, cohortWithin)
		return err
	}
	ofDlib, err := convertTemplates(b.Groups, func(t []float32) ([]float32, error) { return t[:b.cal.Dim()], nil })
	if err != nil {
		return err
	}
	b.fitted, err = eval.FitPopulation(ofDlib)
	return err
}
