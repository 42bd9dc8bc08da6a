package card

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/benchmarks/evalfaces"
	"vigie/benchmarks/internal/chart"
)

// figure is a chart with its file name and caption.
type figure struct {
	chart.Chart
	file, caption string
}

func (f *figure) addLine(name string, points []chart.Point, colour int, dashed bool) {
	f.Lines = append(f.Lines, chart.Line{Name: name, Points: points, Colour: colour, Dashed: dashed})
}

// figures gives the plots of a report; one without lines or bars is not drawn.
func figures(r *evalfaces.Report) []figure {
	groups := r.GroupNames()
	det := figure{
		file: "det.svg",
		Chart: chart.Chart{
			Title: "Detection error tradeoff",
			X:     "false match rate",
			Y:     "false non-match rate", LogX: true, LogY: true,
		},
		caption: "One-to-one comparisons within a group; a rate of no comparison is not drawn.",
	}
	rates := figure{
		file: "rates.svg",
		Chart: chart.Chart{
			Title: "Rates against the threshold",
			X:     "threshold (comparison score)",
			Y:     "rate", LogY: true,
		},
		caption: "False match rates fall, false non-match rates rise with the threshold. Where one line of each kind lies on " +
			"that of the other groups, one threshold serves all.",
	}
	search := figure{
		file: "search.svg",
		Chart: chart.Chart{
			Title: "Identification",
			X:     "FPIR: share of non-mated searches with a candidate",
			Y:     "FNIR: share of mated searches without the mate", LogX: true, LogY: true,
		},
		caption: "Open-set search in a gallery of the first photo of every person; the sizes are in the tables.",
	}
	cmc := figure{
		file: "cmc.svg",
		Chart: chart.Chart{
			Title: "Cumulative match",
			X:     "rank",
			Y:     "mated searches with the mate within the rank",
		},
		caption: "Closed-set identification: no threshold.",
	}
	refused := figure{
		file: "fte.svg",
		Chart: chart.Chart{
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
		var d, fmr, fnmr, s, c []chart.Point
		for _, p := range m.Curves.Verification {
			d, fmr, fnmr = add(d, p.FMR, p.FNMR), add(fmr, p.Threshold, p.FMR), add(fnmr, p.Threshold, p.FNMR)
		}
		for _, p := range m.Curves.Identification {
			s = add(s, p.FPIR, p.FNIR)
		}
		for k, v := range m.Curves.CMC {
			c = add(c, float64(k+1), v)
		}
		det.addLine(name, d, i, i%2 == 1)
		search.addLine(name, s, i, i%2 == 1)
		cmc.addLine(name, c, i, i%2 == 1)
		rates.addLine(name+" FMR", fmr, i, false)
		rates.addLine(name+" FNMR", fnmr, i, true)
		if m.FTE != nil {
			refused.Bars = append(refused.Bars, chart.Bar{Name: name, Value: *m.FTE})
		}
	}
	out := []figure{det, rates, search, cmc, refused}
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
func grown(g *evalfaces.Growth) figure {
	f := figure{
		file: "growth.svg",
		Chart: chart.Chart{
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
	lines := map[float64][]chart.Point{}
	for _, r := range g.Rows {
		lines[r.Target] = add(lines[r.Target], float64(r.Gallery), r.FPIR/r.Target)
	}
	for i, target := range slices.Sorted(maps.Keys(lines)) {
		f.addLine(fmt.Sprintf("target %g %%", 100*target), lines[target], i, false)
	}
	for _, edge := range []float64{1 - evalfaces.GrowthBand, 1 + evalfaces.GrowthBand} {
		f.addLine(fmt.Sprintf("%g x target", edge), []chart.Point{{X: 100, Y: edge}, {X: 10_000, Y: edge}}, chart.Black, true)
	}
	return f
}

// pooled names the line of all groups.
const pooled = "pooled"

func discarded(group, file string, curves map[string][]evalfaces.DiscardPoint) figure {
	f := figure{
		file: "discard-" + file + ".svg",
		Chart: chart.Chart{
			Title: "Error versus discard: " + group,
			X:     "mated comparisons left out, worst photos first",
			Y:     "false non-match rate",
		},
		caption: "FNMR at the threshold for a false match rate of 1e-3 of all comparisons. A measure of quality is worth " +
			"something where its line falls.",
	}
	for i, m := range slices.Sorted(maps.Keys(curves)) {
		var xy []chart.Point
		for _, p := range curves[m] {
			xy = add(xy, p.Discarded, p.FNMR)
		}
		f.addLine(m, xy, i, i%2 == 1)
	}
	return f
}

func add(list []chart.Point, x, y float64) []chart.Point {
	return append(list, chart.Point{X: x, Y: y})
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
