package evalfaces

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"vigie/watchlist"
)

// DescribeFurthest returns a Markdown table with, for each target, the size at which FPIR lies furthest from it. g may be nil.
func (g *Growth) DescribeFurthest() string {
	if g == nil {
		return ""
	}
	const row = "| measured FPIR off its target of %g %%, furthest of all sizes | %.1f %% | " +
		"%d sizes; at %d persons, %d real probes match |\n"
	measureGap := func(r GrowthRow) float64 { return math.Abs(r.FPIR/r.Target - 1) }
	table := "| figure | measured | rests on |\n| --- | --- | --- |\n"
	for _, target := range growthTargets {
		rows := watchlist.Filter(g.Rows, func(r GrowthRow) bool { return r.Target == target })
		if len(rows) == 0 {
			continue
		}
		worst := slices.MaxFunc(rows, func(a, b GrowthRow) int { return cmp.Compare(measureGap(a), measureGap(b)) })
		table += fmt.Sprintf(row, 100*target, 100*measureGap(worst), len(rows), worst.Gallery, worst.Probes)
	}
	return table
}
