package desk

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"

	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/eval/evalnames"
)

// Options say what Run measures.
type Options struct {
	// Binary is the program to measure.
	Binary string
	// Names is the folder of labelled names, Faces the templates of the test photos, or nil for a run on names alone.
	Names string
	Faces *evalfaces.Set
	// ModelsDir is the absolute path of the models and the runtime, for RunPair.
	ModelsDir string
	// Sizes are the lengths of the list, in rising order.
	Sizes []int
	// Splits is how often the persons of the photos are divided anew; each division gives four rounds.
	// One division alone decides by chance whether a few look-alikes meet.
	Splits int
	// Rounds, unless it is 0, ends each series after so many rounds.
	Rounds int
	// Parts names what Run measures, of ListParts. It is empty for everything.
	Parts []string
	// Cache is an existing folder that keeps face calibrations between runs, or "".
	Cache string
	// Strangers and Listed are the travellers of each kind in each round.
	Strangers, Listed int
	Seed              uint64
	// Progress is told what is being measured.
	Progress func(string)
}

// The sets of names that lists and travellers are drawn from.
const (
	namesOfficials    = "officials"
	namesUnfitted     = "unfitted"
	namesConcentrated = "concentrated"
	namesMinority     = "minority"
	// namesYoungMen are the officials' names, where the listed and the travellers are all men of 18 to 40.
	namesYoungMen = "young-men"
)

const (
	// usualSize is the length of the list on which all but the officials' names at the shipped settings are measured.
	usualSize = 2000
	// shortSize is the length of a list in its first days.
	shortSize = 20
	// strictTarget is the match.target_fpir that is measured besides the shipped one.
	strictTarget = 0.001
)

// These parts of a run are not named after a set of names.
const (
	partShort  = "short"
	partStrict = "strict"
)

// ListParts returns the parts of a run.
func ListParts() []string {
	return []string{partShort, namesOfficials, partStrict, namesUnfitted, namesConcentrated, namesMinority, namesYoungMen}
}

func (o Options) includes(part string) bool {
	return len(o.Parts) == 0 || slices.Contains(o.Parts, part)
}

func (o Options) countRounds() int { return min(cmp.Or(o.Rounds, 4*o.Splits), 4*o.Splits) }

// Each use has its own stream of random numbers, so that leaving one part out does not change another.
// The round's number is added to roundsStream and casesStream.
const (
	splitsStream   = 0
	roundsStream   = 1
	casesStream    = 1 << 20
	unfittedStream = 2 << 20
	speedStream    = 3 << 20
)

func (o Options) makeRandom(stream int) *rand.Rand {
	return rand.New(rand.NewPCG(o.Seed, uint64(stream)))
}

// Run measures with dlib alone, or on names alone.
func Run(ctx context.Context, o Options) (*Report, error) {
	officials, err := evalnames.ReadOfficials(o.Names)
	if err != nil {
		return nil, err
	}
	folds, err := o.makeSplits(dlibAlone())
	if err != nil {
		return nil, err
	}
	report := &Report{Seed: o.Seed, Splits: o.Splits, Rounds: o.countRounds()}
	for _, run := range []struct {
		part   string
		series series
		names  *evalnames.Region
		sizes  []int
	}{
		{partShort, series{Names: namesOfficials}, officials, []int{shortSize}},
		{namesOfficials, series{Names: namesOfficials}, officials, o.Sizes},
		{partStrict, series{Names: namesOfficials, Target: strictTarget}, officials, []int{usualSize}},
		{namesUnfitted, series{Names: namesUnfitted}, officials.Unfitted(o.makeRandom(unfittedStream)), []int{usualSize}},
		{namesConcentrated, series{Names: namesConcentrated}, officials.Concentrated(), []int{usualSize}},
		{namesMinority, series{Names: namesMinority}, officials, []int{usualSize}},
		{namesYoungMen, series{Names: namesYoungMen}, officials.WithoutGivenNames(womensNames), []int{usualSize}},
	} {
		if !o.includes(run.part) {
			continue
		}
		rows, err := o.measureSeries(ctx, run.series, run.names, run.sizes, dlibAlone(), folds)
		if err != nil {
			return nil, err
		}
		report.Rows = append(report.Rows, rows...)
	}
	return report, nil
}

// measureSeries runs two rounds on every fold, and returns a row for each length of the list.
func (o Options) measureSeries(
	ctx context.Context, s series, names *evalnames.Region, sizes []int, faces encoders, folds []fold,
) ([]Row, error) {
	settings := map[string]string{}
	if s.Target > 0 {
		settings["match.target_fpir"] = strconv.FormatFloat(s.Target, 'f', -1, 64)
	}
	rows := make([]Row, len(sizes))
	for i, size := range sizes {
		rows[i] = Row{series: s, Entries: size}
	}
	for number := range o.countRounds() {
		o.Progress(fmt.Sprintf("%s, round %d of %d", s, number+1, o.countRounds()))
		fold := folds[number/2]
		// All settings and encoders meet the same list and travellers, since the seed is the round's.
		round := round{
			Options: o, number: number, settings: settings, faces: faces, calibration: fold.calibration,
			stream:   stream{o.makeRandom(roundsStream + number), names, s.Names == namesMinority, s.Names == namesYoungMen},
			enrolled: fold.halves[number%2], strangers: fold.halves[1-number%2],
		}
		if err := round.measure(ctx, rows); err != nil {
			return nil, fmt.Errorf("desk: %s: %w", s, err)
		}
	}
	return rows, nil
}
