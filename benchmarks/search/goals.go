package search

import (
	"fmt"
	"math"
	"slices"

	"vigie/matcher/eval"
)

// goals judges a report. A goal without its rows is not reached.
func goals(r *Report) []eval.Goal {
	g := judge{r}
	peer := blasName
	if slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Contender == faissName }) {
		peer = faissName
	}
	out := []eval.Goal{
		g.against("recommended 100k", 5, flatName),
		g.against("recommended 1M", 5, flatName),
		g.against("recommended 100k", 1, peer),
		g.against("recommended 1M", 1, peer),
		g.against("dlib 100k", 8, flatName),
		g.against("dlib 1M", 8, flatName),
		g.differences(),
	}
	return append(out, g.writing()...)
}

type judge struct{ r *Report }

// against holds a contender against the gallery in the same contest, by least and by median passes. Of hit and miss, the worse counts.
func (j judge) against(name string, want float64, contender string) eval.Goal {
	g := eval.Goal{What: fmt.Sprintf("%s, 1 thread: %s over %s", name, contender, oursName), Want: want, Unit: "x"}
	byMin, byMedian := math.Inf(1), math.Inf(1)
	for _, kind := range kinds {
		theirs, ours := j.row(name, kind, contender), j.row(name, kind, oursName)
		if theirs == nil || ours == nil || ours.MinUS == 0 {
			return g
		}
		byMin = min(byMin, theirs.MinUS/ours.MinUS)
		byMedian = min(byMedian, theirs.MedianUS/ours.MedianUS)
	}
	return g.JudgeBoth(&byMin, &byMedian)
}

func (j judge) row(name, kind, contender string) *Row {
	for i, r := range j.r.Rows {
		if r.Name == name && r.Kind == kind && r.Contender == contender {
			return &j.r.Rows[i]
		}
	}
	return nil
}

func (j judge) differences() eval.Goal {
	sum, answers := 0.0, 0
	for _, r := range j.r.Rows {
		if r.Differences != nil {
			sum += float64(*r.Differences)
			answers += r.Passes * r.Queries
		}
	}
	return eval.Goal{
		What: fmt.Sprintf("%d answers of this run that differ from the float64 brute force", answers), AtMost: true,
		Value: &sum, Reached: sum == 0 && answers > 0,
	}
}

// writing judges what doesn't come from contests.
func (j judge) writing() []eval.Goal {
	p99 := eval.Goal{What: "dlib 1M: p99 of queries while 5,000 inserts/s are applied, over alone", Want: 1.3, AtMost: true, Unit: "x"}
	if l := j.r.Load; l != nil {
		p99 = p99.Judge(l.Ratios...)
		if l.PerSecond < 0.98*insertRate {
			p99.Reached, p99.Rests = false, fmt.Sprintf("**only %.0f inserts/s were applied**", l.PerSecond)
		}
	}
	start := eval.Goal{What: "recommended 1M: ready from the files", Want: 3, AtMost: true, Unit: "s"}
	if l := j.r.Reload; l != nil && l.N == 1_000_000 {
		start = start.JudgeBoth(&l.Load, &l.LoadMedian)
		if l.Differences != 0 {
			start.Reached, start.Rests = false, fmt.Sprintf("**%d answers differ**", l.Differences)
		}
	}
	return []eval.Goal{p99, start}
}
