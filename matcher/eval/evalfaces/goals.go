package evalfaces

import (
	"fmt"
	"math"

	"vigie/matcher/eval"
)

// Goals judges each target by the row that is furthest off. g may be nil.
func (g *Growth) Goals() []eval.Goal {
	var out []eval.Goal
	for _, target := range growthTargets {
		goal := eval.Goal{
			What: fmt.Sprintf("measured FPIR off its target of %g %%, furthest of all sizes", 100*target), Want: GrowthBand, AtMost: true,
			Unit: eval.Share,
		}
		if g != nil {
			off, rows := 0.0, 0
			var worst GrowthRow
			for _, r := range g.Rows {
				if r.Target != target {
					continue
				}
				rows++
				if d := math.Abs(r.FPIR/r.Target - 1); d >= off {
					off, worst = d, r
				}
			}
			goal = goal.Judge(off)
			goal.Rests = fmt.Sprintf("%d sizes; at %d persons, %d real probes match", rows, worst.Gallery, worst.Probes)
		}
		out = append(out, goal)
	}
	return out
}
