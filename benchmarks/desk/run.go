package desk

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"vigie/benchmarks/evalfaces"
	"vigie/benchmarks/fitnames"
)

// Options say what Run measures.
type Options struct {
	// Binary is the program to measure, Release the earlier one that it is held against.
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
)

// Run measures everything with dlib alone. It takes about a quarter of an hour on two cores.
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
	}{
		{series{Names: namesOfficials}, officials},
		{series{Names: namesUnfitted}, officials.Unfitted(r)},
		{series{Names: namesConcentrated}, officials.Concentrated()},
		{series{Names: namesOfficials, Release: true}, officials},
	} {
		rows, err := o.measureSeries(ctx, run.series, run.names, dlibAlone(), folds)
		if err != nil {
			return nil, err
		}
		report.Rows = append(report.Rows, rows...)
	}
	o.Progress("the time of a search")
	if report.Speed, err = measureSpeed(ctx, o, &stream{r, officials}); err != nil {
		return nil, fmt.Errorf("desk: speed: %w", err)
	}
	return report, nil
}

// measureSeries runs two rounds on every fold, and returns a row for each length of the list.
func (o Options) measureSeries(ctx context.Context, s series, names *fitnames.Region, faces encoders, folds []fold) ([]Row, error) {
	rows := make([]Row, len(o.Sizes))
	for i, size := range o.Sizes {
		rows[i] = Row{series: s, Entries: size}
	}
	for number := range 2 * len(folds) {
		o.Progress(fmt.Sprintf("%s, round %d of %d", s, number+1, 2*len(folds)))
		fold := folds[number/2]
		// All releases and encoders meet the same list and travellers, since the seed is the round's.
		round := round{
			Options: o, release: s.Release, faces: faces, calibration: fold.calibration,
			stream:   stream{rand.New(rand.NewPCG(o.Seed, uint64(1+number))), names},
			enrolled: fold.halves[number%2], strangers: fold.halves[1-number%2],
		}
		if err := round.measure(ctx, rows); err != nil {
			return nil, fmt.Errorf("desk: %s: %w", s, err)
		}
	}
	return rows, nil
}

// round is one node with a growing list.
type round struct {
	Options
	stream
	release     bool
	faces       encoders
	calibration []byte
	// enrolled lend their faces to entries, those with two photos first; strangers lend theirs to innocent travellers.
	enrolled, strangers []subject

	node *node
	list []listedPerson
	key  string
}

// measure adds the round's counts to the row of each length of the list.
func (r *round) measure(ctx context.Context, rows []Row) (err error) {
	binary := r.Binary
	if r.release {
		binary = r.Release
	}
	if r.node, err = startNode(ctx, binary, r.faces); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.node.close()) }()
	if err := r.node.adoptCalibration(ctx, r.calibration); err != nil {
		return err
	}
	if r.key, err = r.node.makeKey(ctx, "officer"); err != nil {
		return err
	}
	for i := range rows {
		if err := r.growList(ctx, rows[i].Entries); err != nil {
			return err
		}
		if err := errors.Join(r.countListed(ctx, &rows[i]), r.countStrangers(ctx, &rows[i])); err != nil {
			return err
		}
	}
	return nil
}

// growList adds entries up to a length. Every second one has a photo while there are faces left.
func (r *round) growList(ctx context.Context, size int) error {
	before := len(r.list)
	for i := before; i < size; i++ {
		p := r.drawListed()
		if i%2 == 0 && i/2 < len(r.enrolled) {
			p.face = &r.enrolled[i/2]
		}
		r.list = append(r.list, p)
	}
	return r.node.enrol(ctx, r.list[before:])
}

// releaseSearches is the number of searches for which the earlier release gets a key. It would
// lock a key out that is shown too many entries.
const releaseSearches = 150

func (r *round) search(ctx context.Context, travellers []papers) (leads []lead, err error) {
	if !r.release {
		return r.node.searchAll(ctx, r.key, travellers)
	}
	for part := range slices.Chunk(travellers, releaseSearches) {
		if r.key, err = r.node.makeKey(ctx, "officer"); err != nil {
			return nil, err
		}
		more, err := r.node.searchAll(ctx, r.key, part)
		if err != nil {
			return nil, err
		}
		leads = append(leads, more...)
	}
	return leads, nil
}

// countStrangers sends innocent travellers, each without and with a photo.
func (r *round) countStrangers(ctx context.Context, row *Row) error {
	var travellers []papers
	for i := range r.Strangers {
		p := r.strangerPapers()
		travellers = append(travellers, p)
		p.face = r.strangers[i%len(r.strangers)].probe
		travellers = append(travellers, p)
	}
	if r.release {
		// Its rate is so high that each face once tells it.
		travellers = travellers[:min(len(travellers), 2*len(r.strangers))]
	}
	leads, err := r.search(ctx, travellers)
	if err != nil {
		return err
	}
	row.StrangerFaces += min(len(r.strangers), r.Strangers)
	for i := 0; i < len(leads); i += 2 {
		row.Innocent.add(leads[i].alerts())
		row.InnocentWithPhoto.add(leads[i+1].alerts())
	}
	return nil
}

// countListed sends listed persons with their own papers and, of those with a second photo, with
// that photo beside their own papers and beside a stranger's.
func (r *round) countListed(ctx context.Context, row *Row) error {
	var (
		travellers []papers
		entries    []string
		counts     []*Count
	)
	send := func(p listedPerson, shown papers, face []float32, count *Count) {
		shown.face = face
		travellers, entries, counts = append(travellers, shown), append(entries, p.id), append(counts, count)
	}
	for i, at := range r.r.Perm(len(r.list)) {
		p := r.list[at]
		switch {
		case p.id == "":
			continue
		case i >= r.Listed:
		case p.listedBirth.Day != 0:
			send(p, r.ownPapers(p.person), nil, &row.FullDate)
		case p.listedBirth.Year != 0:
			send(p, r.ownPapers(p.person), nil, &row.Year)
		default:
			send(p, r.ownPapers(p.person), nil, &row.NoBirth)
		}
		if p.face != nil && p.face.mated {
			send(p, r.ownPapers(p.person), p.face.probe, &row.Photo)
			send(p, r.strangerPapers(), p.face.probe, &row.FalsePapers)
		}
	}
	leads, err := r.search(ctx, travellers)
	if err != nil {
		return err
	}
	for i, l := range leads {
		counts[i].add(l.refers(entries[i]))
	}
	return nil
}
