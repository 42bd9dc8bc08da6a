package evalnames

import (
	"errors"
	"os"

	"vigie/internal/wrap"
	"vigie/matcher/eval"
	"vigie/watchlist"
)

// ErrNothing tells that the report holds no searches to draw.
var ErrNothing = errors.New("plots: the report has no mated and non-mated searches")

// WritePlots draws the detection error tradeoff of a report, and of the engine beside
// it when there is one, as an SVG file: the share of mated searches missed over
// the share of non-mated ones with an alert, at every hundredth of the score.
func WritePlots(file string, r *Report) error {
	if r.Mated == 0 || r.NonMated == 0 {
		return ErrNothing
	}
	c := eval.Chart{Title: "Name search", X: "false leads: share of non-mated searches", Y: "missed: share of mated searches"}
	for i, one := range []*Report{r, r.Against} {
		if one == nil {
			continue
		}
		line := eval.Line{Name: one.Version, Colour: i, Dashed: i > 0}
		if i == 0 {
			line.Name = "Vigie " + one.Version
		}
		line.Points = watchlist.Map(one.Curve, func(p CurvePoint) eval.Point { return eval.Point{X: p.FalseAlerts, Y: p.Missed} })
		c.Lines = append(c.Lines, line)
	}
	svg := c.SVG()
	if svg == nil {
		return ErrNothing
	}
	return wrap.Error(os.WriteFile(file, svg, 0o644), "plots")
}
