package faces

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"vigie/matcher"
	"vigie/matcher/eval"
	"vigie/models"
	"vigie/watchlist"
)

// MorphReport is what a run found. Nothing in it is about one person.
type MorphReport struct {
	Model, Calibration string
	// Persons and Morphs count what was measured, and Refused the persons and morphs that the face engine refused.
	Persons, Morphs, Refused int
	// Both counts the morphs that match the live photos of both their contributors at FMR 1e-3 (MMPMR).
	Both Count
	// Doubted and Noticed count the bona fide documents and the attacks that raise the cue which needs a gallery: see raisesCue.
	Doubted, Noticed Count
	Limits           []Limit
}

// Limit says how one limit of the score between document and live photo fares: documents below it are called doubtful.
type Limit struct {
	Name  string
	Score float64
	// BonaFide counts the doubted documents of the consented set (BPCER), and Attacks the doubted morphs (1 - APCER).
	BonaFide, Attacks Count
	// Aged counts the doubted among bona fide photos that are often years apart, by group of the folder of labelled photos.
	Aged map[string]Count
}

// Markdown gives the report as a few sentences and a table.
func (r *MorphReport) Markdown() string {
	var b eval.Page
	fmt.Fprintf(&b, "%d persons, and %d morphs of look-alikes of one sex and group; the engine refused %d more. "+
		"Model `%s`, calibration `%s`.\n\n", r.Persons, r.Morphs, r.Refused, r.Model, r.Calibration)
	fmt.Fprintf(&b, "Morphs that match both contributors at FMR 1e-3: %s.\n\n", r.Both)
	fmt.Fprintf(&b, "The cue about a listed person notices %s of the attacks, and doubts %s of the honest documents.\n\n",
		r.Noticed, r.Doubted)
	b.Head("limit | score | morphs doubted | honest documents doubted | honest pairs of different times doubted")
	for _, l := range r.Limits {
		b.Rowf("%s | %.3f | %s | %s | %v", l.Name, l.Score, l.Attacks, l.BonaFide, l.Aged)
	}
	return b.String()
}

// MorphOptions say what to measure.
type MorphOptions struct {
	// Portraits is the folder of the consented set.
	Portraits string
	// Aged is a folder of labelled photos, DIR/<group>/<person>/<photo>; "" leaves
	// it out.
	Aged string
	// Progress is told what is done.
	Progress func(string)
}

type run struct {
	encoder Encoder
	finder  Landmarks
	cal     *models.Calibration
	o       MorphOptions
	report  MorphReport
}

// MeasureMorphs makes the morphs and measures. A photo that the face engine refuses is
// counted, not an error.
func MeasureMorphs(ctx context.Context, encoder Encoder, finder Landmarks, cal *models.Calibration, o MorphOptions) (*MorphReport, error) {
	r := &run{encoder: encoder, finder: finder, cal: cal, o: o}
	r.report = MorphReport{Model: cal.Model(), Calibration: cal.Version()}
	o.Progress("reading the portraits")
	list, err := r.readPortraits(ctx, o.Portraits)
	if err != nil {
		return nil, fmt.Errorf("morphs: %w", err)
	}
	r.report.Persons = len(list)
	var bonaFide []float64
	for i, p := range list {
		bonaFide = append(bonaFide, eval.Dot(p.document, p.live))
		r.report.Doubted.add(r.raisesCue(list, p.document, i))
	}
	attacks, err := r.attack(ctx, list)
	if err != nil {
		return nil, fmt.Errorf("morphs: %w", err)
	}
	aged, err := r.compareAged(ctx)
	if err != nil {
		return nil, fmt.Errorf("morphs: %w", err)
	}
	slices.Sort(bonaFide)
	for _, l := range []Limit{
		{Name: "the product's", Score: r.limit()},
		{Name: "BPCER 1 %", Score: bonaFide[len(bonaFide)/100]},
		{Name: "BPCER 10 %", Score: bonaFide[len(bonaFide)/10]},
	} {
		l.BonaFide, l.Attacks, l.Aged = countBelow(bonaFide, l.Score), countBelow(attacks, l.Score), map[string]Count{}
		for group, scores := range aged {
			l.Aged[group] = countBelow(scores, l.Score)
		}
		r.report.Limits = append(r.report.Limits, l)
	}
	return &r.report, nil
}

func countBelow(scores []float64, limit float64) Count {
	return Count{watchlist.Count(scores, func(s float64) bool { return s < limit }), len(scores)}
}

// limit is the least score whose likelihood ratio is not below matcher.DocumentUnlike, where the product says that a
// document does not look like its bearer.
func (r *run) limit() float64 {
	low, high := -1.0, 1.0
	for range 60 {
		if mid := (low + high) / 2; r.cal.LLR(mid) < matcher.DocumentUnlike {
			low = mid
		} else {
			high = mid
		}
	}
	return high
}

// attack makes a morph of every pair, and returns its scores against both live photos.
func (r *run) attack(ctx context.Context, list []portrait) (scores []float64, _ error) {
	pairs := partners(list)
	for n, pair := range pairs {
		if n%20 == 0 {
			r.o.Progress(fmt.Sprintf("%d of %d morphs", n, len(pairs)))
		}
		a, b := list[pair[0]], list[pair[1]]
		m, err := blend(a.pixels, b.pixels, a.points, b.points, 0.5)
		if err != nil {
			return nil, err
		}
		file, err := toJPEG(m)
		if err != nil {
			return nil, err
		}
		t, err := r.template(ctx, file)
		if err != nil {
			return nil, err
		}
		if t == nil {
			r.report.Refused++
			continue
		}
		r.report.Morphs++
		first, second := eval.Dot(t, a.live), eval.Dot(t, b.live)
		scores = append(scores, first, second)
		r.report.Both.add(min(first, second) >= r.cal.ThresholdAtFMR(1e-3))
		for _, traveller := range pair {
			r.report.Noticed.add(r.raisesCue(list, t, traveller))
		}
	}
	return scores, nil
}

// raisesCue reports whether a traveller's document matches a listed person whom he does
// not match himself, at the threshold of FPIR 1 % in a gallery of a thousand.
// Everyone of the set but the traveller is listed, with the live photo.
func (r *run) raisesCue(list []portrait, document []float32, traveller int) bool {
	_, threshold := r.cal.OperatingPoint(0.01, 1000)
	for i, p := range list {
		if i != traveller && eval.Dot(document, p.live) >= threshold && eval.Dot(list[traveller].live, p.live) < threshold {
			return true
		}
	}
	return false
}

// compareAged compares the photos of one person taken at different times, the first of
// each person against the others. It returns the scores by group.
func (r *run) compareAged(ctx context.Context) (map[string][]float64, error) {
	paths, err := filepath.Glob(filepath.Join(r.o.Aged, "*", "*", "*.jpg"))
	if err != nil || r.o.Aged == "" {
		return nil, err
	}
	r.o.Progress("photos of different times")
	scores := map[string][]float64{}
	for _, photos := range eval.GroupBy(paths, filepath.Dir) {
		if len(photos) < 2 {
			continue
		}
		group := filepath.Base(filepath.Dir(filepath.Dir(photos[0])))
		var first []float32
		for _, path := range photos {
			photo, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			switch t, err := r.template(ctx, photo); {
			case err != nil:
				return nil, err
			case first == nil:
				first = t
			case t != nil:
				scores[group] = append(scores[group], eval.Dot(first, t))
			}
		}
	}
	return scores, nil
}
