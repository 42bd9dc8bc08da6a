package search

import (
	"context"
	"fmt"
	"math/rand/v2"

	"vigie/matcher/eval"
)

const (
	// cohortWithin is the share of the cohort's variance taken for differences
	// between photos of one person when there are no photos to measure it on.
	cohortWithin = 0.3
	spreadPairs  = 2_000_000
)

// populations fits what the galleries are drawn from and says how it lies.
func (b *bench) populations(context.Context) error {
	var from string
	var err error
	if b.composite, err = fitComposite(b.Groups); err != nil {
		return err
	}
	if b.composite == nil {
		b.note("the recommended models were left out: no real templates of theirs")
	}
	ofDlib, err := convertTemplates(b.Groups, func(t []float32) ([]float32, error) { return t[:b.cal.Dim()], nil })
	if err != nil {
		return err
	}
	if len(b.Groups) > 0 {
		people := 0
		for _, g := range b.Groups {
			people += len(g.Samples)
		}
		from = fmt.Sprintf("fitted to %d real templates of VIGIE_TESTDATA", people)
		b.fitted, err = eval.FitPopulation(ofDlib)
	} else {
		from = fmt.Sprintf("the calibration's cohort, %.0f %% of its variance within persons (an assumption)", 100*cohortWithin)
		b.note("no real templates: the galleries are drawn from the calibration's cohort")
		b.fitted, err = eval.CohortPopulation(b.cal, cohortWithin)
	}
	if err != nil {
		return err
	}
	d := Population{Name: "dlib", From: from}
	if d.Raw, err = b.fitted.Measure(1, spreadPairs, 0.45, 0.5, 0.6); err != nil {
		return err
	}
	if d.Calib, err = b.points(b.fitted); err != nil {
		return err
	}
	b.report.Populations = append(b.report.Populations, d)
	return nil
}

// points measures false match rates in the calibrated space, on random pairs.
func (b *bench) points(p *eval.Population) ([]Point, error) {
	const people = 4096
	photos := make([]float32, people*p.Dim())
	if err := p.Crowd(2).Enrol(0, 1, photos); err != nil {
		return nil, err
	}
	z := make([][]float32, people)
	for i := range z {
		var err error
		if z[i], err = b.cal.Project(photos[i*p.Dim() : (i+1)*p.Dim()]); err != nil {
			return nil, fmt.Errorf("project a drawn template: %w", err)
		}
	}
	var out []Point
	for _, fmr := range []float64{1e-3, 1e-4, 1e-5} {
		out = append(out, Point{StatedFMR: fmr, Distance: distanceAt(b.cal.ThresholdAtFMR(fmr))})
	}
	rnd := rand.New(rand.NewPCG(1, 0x706f696e74))
	for range spreadPairs {
		i, j := rnd.IntN(people), rnd.IntN(people-1)
		if j >= i {
			j++
		}
		d := eval.Distance(z[i], z[j])
		for k := range out {
			if d <= out[k].Distance {
				out[k].MeasuredFMR += 1.0 / spreadPairs
			}
		}
	}
	return out, nil
}
