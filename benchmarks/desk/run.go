package desk

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"

	"vigie/benchmarks/evalfaces"
	"vigie/benchmarks/fitnames"
)

// Options say what Run measures.
type Options struct {
	// Binary is the program to measure, Release the earlier one that its speed is held against.
	Binary, Release string
	// Names is the folder of labelled names, Faces the templates of the test photos.
	Names string
	Faces *evalfaces.Set
	// ModelsDir is the absolute path of the models and the runtime, for RunPair.
	ModelsDir string
	// Sizes are the lengths of the list, in rising order.
	Sizes []int
	// Splits is how often the persons of the photos are divided anew; each division gives four rounds.
	// One division alone decides by chance whether a few look-alikes meet.
	Splits int
	// Strangers and Listed are the travellers of each kind in each round.
	Strangers, Listed int
	// SpeedEntries and SpeedSearches are the list's length and the searches for the time of a search.
	SpeedEntries, SpeedSearches int
	Seed                        uint64
	// Progress is told what is being measured.
	Progress func(string)
}

// The sets of names that lists and travellers are drawn from.
const (
	namesOfficials    = "officials"
	namesUnfitted     = "unfitted"
	namesConcentrated = "concentrated"
	namesMinority     = "minority"
)

const (
	// usualSize is the length of the list on which all but the officials' names at the shipped settings are measured.
	usualSize = 2000
	// strictTarget is the match.target_fpir that is measured besides the shipped one.
	strictTarget = 0.001
)

// Run measures everything with dlib alone.
func Run(ctx context.Context, o Options) (*Report, error) {
	officials, err := fitnames.ReadOfficials(o.Names)
	if err != nil {
		return nil, err
	}
	r := rand.New(rand.NewPCG(o.Seed, 0))
	folds, err := o.makeSplits(dlibAlone(), r)
	if err != nil {
		return nil, err
	}
	report := &Report{Seed: o.Seed, Splits: o.Splits}
	for _, run := range []struct {
		series series
		names  *fitnames.Region
		sizes  []int
	}{
		{series{Names: namesOfficials}, officials, o.Sizes},
		{series{Names: namesOfficials, Target: strictTarget}, officials, []int{usualSize}},
		{series{Names: namesUnfitted}, officials.Unfitted(r), []int{usualSize}},
		{series{Names: namesConcentrated}, officials.Concentrated(), []int{usualSize}},
		{series{Names: namesMinority}, officials, []int{usualSize}},
	} {
		rows, err := o.measureSeries(ctx, run.series, run.names, run.sizes, dlibAlone(), folds)
		if err != nil {
			return nil, err
		}
		report.Rows = append(report.Rows, rows...)
	}
	o.Progress("the time of a search")
	if report.Speed, err = measureSpeed(ctx, o, &stream{r: r, names: officials}); err != nil {
		return nil, fmt.Errorf("desk: speed: %w", err)
	}
	return report, nil
}

// measureSeries runs two rounds on every fold, and returns a row for each length of the list.
func (o Options) measureSeries(
	ctx context.Context, s series, names *fitnames.Region, sizes []int, faces encoders, folds []fold,
) ([]Row, error) {
	settings := map[string]string{}
	if s.Target > 0 {
		settings["match.target_fpir"] = strconv.FormatFloat(s.Target, 'f', -1, 64)
	}
	rows := make([]Row, len(sizes))
	for i, size := range sizes {
		rows[i] = Row{series: s, Entries: size}
	}
	for number := range 2 * len(folds) {
		o.Progress(fmt.Sprintf("%s, round %d of %d", s, number+1, 2*len(folds)))
		fold := folds[number/2]
		// All settings and encoders meet the same list and travellers, since the seed is the round's.
		round := round{
			Options: o, settings: settings, faces: faces, calibration: fold.calibration,
			stream:   stream{rand.New(rand.NewPCG(o.Seed, uint64(1+number))), names, s.Names == namesMinority},
			enrolled: fold.halves[number%2], strangers: fold.halves[1-number%2],
		}
		if err := round.measure(ctx, rows); err != nil {
			return nil, fmt.Errorf("desk: %s: %w", s, err)
		}
	}
	return rows, nil
}
