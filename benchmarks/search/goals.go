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
		g.flat("recommended 100k", 1, 5),
		g.flat("recommended 1M", 1, 5),
		g.against("recommended 100k", 1, 1, peer, oursName),
		g.against("recommended 1M", 1, 1, peer, oursName),
		g.flat("dlib 100k", 1, 8),
		g.flat("dlib 1M", 1, 8),
		g.differences(),
	}
	return append(out, g.writing()...)
}

type judge struct{ r *Report }

func (j judge) flat(name string, threads int, want float64) eval.Goal {
	return j.against(name, threads, want, flatName, oursName)
}

// against holds one contender against another of the same contest.
func (j judge) against(name string, threads int, want float64, slow, fast string) eval.Goal {
	g := eval.Goal{What: fmt.Sprintf("%s, %d thread%s: %s over %s", name, threads, plural(threads), slow, fast), Want: want, Unit: "x"}
	return g.JudgeBoth(j.worst(name, threads, slow, fast, math.Min))
}

// worst gives the ratio of two contenders' times by least and by median passes,
// of hit and miss the one that worse chooses.
func (j judge) worst(name string, threads int, a, b string, worse func(x, y float64) float64) (byMin, byMedian *float64) {
	for _, kind := range kinds {
		x, y := j.row(name, threads, kind, a), j.row(name, threads, kind, b)
		if x == nil || y == nil {
			return nil, nil
		}
		byMin = combine(byMin, ratio(x.MinUS, y.MinUS), worse)
		byMedian = combine(byMedian, ratio(x.MedianUS, y.MedianUS), worse)
	}
	return byMin, byMedian
}

func combine(a, b *float64, worse func(x, y float64) float64) *float64 {
	if a == nil || b == nil {
		return b
	}
	v := worse(*a, *b)
	return &v
}

func (j judge) row(name string, threads int, kind, contender string) *Row {
	for i, r := range j.r.Rows {
		if r.Name == name && r.Threads == threads && r.Kind == kind && r.Contender == contender {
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

func plural(n int) string {
	if n == 1 {
		return ""
	}
	return "s"
}
