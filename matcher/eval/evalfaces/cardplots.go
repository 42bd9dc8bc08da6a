package evalfaces

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// cardFigure is a chart with its file name and caption.
type cardFigure struct {
	eval.Chart
	file, caption string
}

func (f *cardFigure) addLine(name string, points []eval.Point, colour int, dashed bool) {
	f.Lines = append(f.Lines, eval.Line{Name: name, Points: points, Colour: colour, Dashed: dashed})
}

// figures gives the plots of a report; one without lines or bars is not drawn.
func figures(r *Report) []cardFigure {
	groups := r.GroupNames()
	det := cardFigure{
		file: "det.svg",
		Chart: eval.Chart{
			Title: "Detection error tradeoff",
			X:     "false match rate",
			Y:     "false non-match rate", LogX: true, LogY: true,
		},
		caption: "One-to-one comparisons within a group; a rate of no comparison is not drawn.",
	}
	rates := cardFigure{
		file: "rates.svg",
		Chart: eval.Chart{
			Title: "Rates against the threshold",
			X:     "threshold (comparison score)",
			Y:     "rate", LogY: true,
		},
		caption: "False match rates fall, false non-match rates rise with the threshold. Where one line of each kind lies on " +
			"that of the other groups, one threshold serves all.",
	}
	search := cardFigure{
		file: "search.svg",
		Chart: eval.Chart{
			Title: "Identification",
			X:     "FPIR: share of non-mated searches with a candidate",
			Y:     "FNIR: share of mated searches without the mate", LogX: true, LogY: true,
		},
		caption: "Open-set search in a gallery of the first photo of every person; the sizes are in the tables.",
	}
	cmc := cardFigure{
		file: "cmc.svg",
		Chart: eval.Chart{
			Title: "Cumulative match",
			X:     "rank",
			Y:     "mated searches with the mate within the rank",
		},
		caption: "Closed-set identification: no threshold.",
	}
	refused := cardFigure{
		file: "fte.svg",
		Chart: eval.Chart{
			Title: "Failure to enrol",
			Y:     "share of photos without a template",
		},
		caption: "Photos that the pipeline refused; the report has the reasons.",
	}
	for i, name := range append(groups, pooled) {
		m := r.Pooled
		if i < len(groups) {
			m = r.Groups[name]
		}
		var d, fmr, fnmr, s, c []eval.Point
		for _, p := range m.Curves.Verification {
			d, fmr, fnmr = addPoint(d, p.FMR, p.FNMR), addPoint(fmr, p.Threshold, p.FMR), addPoint(fnmr, p.Threshold, p.FNMR)
		}
		for _, p := range m.Curves.Identification {
			s = addPoint(s, p.FPIR, p.FNIR)
		}
		for k, v := range m.Curves.CMC {
			c = addPoint(c, float64(k+1), v)
		}
		det.addLine(name, d, i, i%2 == 1)
		search.addLine(name, s, i, i%2 == 1)
		cmc.addLine(name, c, i, i%2 == 1)
		rates.addLine(name+" FMR", fmr, i, false)
		rates.addLine(name+" FNMR", fnmr, i, true)
		if m.FTE != nil {
			refused.Bars = append(refused.Bars, eval.Bar{Name: name, Value: *m.FTE})
		}
	}
	out := []cardFigure{det, rates, search, cmc, refused}
	taken := map[string]bool{}
	for _, name := range groups {
		file := fileName(name)
		for n := 2; taken[strings.ToLower(file)]; n++ {
			file = fmt.Sprintf("%s-%d", fileName(name), n)
		}
		taken[strings.ToLower(file)] = true
		out = append(out, discarded(name, file, r.Groups[name].Curves.Discard))
	}
	return append(out, grown(r.Growth))
}

// grown shows measured FPIR over its target as the gallery grows.
func grown(g *Growth) cardFigure {
	f := cardFigure{
		file: "growth.svg",
		Chart: eval.Chart{
			Title: "The threshold as the gallery grows",
			X:     "gallery",
			Y:     "measured FPIR / target", LogX: true,
		},
		caption: "No setting is touched: the calibration gives the threshold for target and size. The tables tell from which " +
			"size on the gallery is extended by synthetic strangers, and the intervals.",
	}
	if g == nil {
		return f
	}
	lines := map[float64][]eval.Point{}
	for _, r := range g.Rows {
		lines[r.Target] = addPoint(lines[r.Target], float64(r.Gallery), r.FPIR/r.Target)
	}
	for i, target := range slices.Sorted(maps.Keys(lines)) {
		f.addLine(fmt.Sprintf("target %g %%", 100*target), lines[target], i, false)
	}
	for _, edge := range []float64{1 - GrowthBand, 1 + GrowthBand} {
		f.addLine(fmt.Sprintf("%g x target", edge), []eval.Point{{X: 100, Y: edge}, {X: 10_000, Y: edge}}, eval.Black, true)
	}
	return f
}

// pooled names the line of all groups.
const pooled = "pooled"

func discarded(group, file string, curves map[string][]DiscardPoint) cardFigure {
	f := cardFigure{
		file: "discard-" + file + ".svg",
		Chart: eval.Chart{
			Title: "Error versus discard: " + group,
			X:     "mated comparisons left out, worst photos first",
			Y:     "false non-match rate",
		},
		caption: "FNMR at the threshold for a false match rate of 1e-3 of all comparisons. A measure of quality is worth " +
			"something where its line falls.",
	}
	for i, m := range slices.Sorted(maps.Keys(curves)) {
		var xy []eval.Point
		for _, p := range curves[m] {
			xy = addPoint(xy, p.Discarded, p.FNMR)
		}
		f.addLine(m, xy, i, i%2 == 1)
	}
	return f
}

func addPoint(list []eval.Point, x, y float64) []eval.Point {
	return append(list, eval.Point{X: x, Y: y})
}

// fileName keeps letters and digits of a group's name.
func fileName(s string) string {
	b := []byte(s)
	for i, c := range b {
		if (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') {
			b[i] = '_'
		}
	}
	return string(b)
}
