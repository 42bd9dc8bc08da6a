package eval

import (
	"bytes"
	"fmt"
	"html"
	"math"
	"slices"
)

// Point is one point of a Line.
type Point struct{ X, Y float64 }

// Line is a named curve. Colour is an index into the palette.
type Line struct {
	Name   string
	Points []Point
	Colour int
	Dashed bool
}

// Bar is a named value.
type Bar struct {
	Name  string
	Value float64
}

// Chart has either lines or bars. X and Y name the axes.
type Chart struct {
	Title, X, Y string
	LogX, LogY  bool
	Lines       []Line
	Bars        []Bar
}

// Black is the Colour for reference lines.
const Black = 6

// palette is that of Okabe and Ito (2008), whose colours people with colour vision deficiency tell apart.
var palette = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000"}

// The edges of the plot area in pixels. The legend stands to the right of it.
const left, right, top, bottom = 70.0, 560.0, 35.0, 385.0

// SVG returns the chart, or nil if it has nothing to show. A logarithmic axis leaves out values that are not positive.
func (c Chart) SVG() []byte {
	x, y := axis{log: c.LogX, from: left, to: right}, axis{log: c.LogY, from: bottom, to: top}
	var lines []Line
	for _, l := range c.Lines {
		l.Points = slices.DeleteFunc(slices.Clone(l.Points), func(p Point) bool { return !x.accepts(p.X) || !y.accepts(p.Y) })
		if len(l.Points) < 2 {
			continue
		}
		lines = append(lines, l)
		for _, p := range l.Points {
			x.values, y.values = append(x.values, p.X), append(y.values, p.Y)
		}
	}
	for _, bar := range c.Bars {
		y.values = append(y.values, 0, bar.Value)
	}
	if len(y.values) == 0 {
		return nil
	}
	b := bytes.NewBufferString(`<svg xmlns="http://www.w3.org/2000/svg" width="760" height="435" font-family="sans-serif" font-size="12">` +
		"\n<rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n")
	text := func(x, y float64, anchor, s string) {
		fmt.Fprintf(b, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=%q>%s</text>\n", x, y, anchor, html.EscapeString(s))
	}
	text((left+right)/2, top-14, "middle", c.Title)
	text((left+right)/2, bottom+38, "middle", c.X)
	fmt.Fprintf(b, "<text transform=\"translate(16 %g) rotate(-90)\" text-anchor=\"middle\">%s</text>\n", (top+bottom)/2, html.EscapeString(c.Y))
	for _, v := range x.chooseTicks() {
		fmt.Fprintf(b, "<path d=\"M%.1f %gV%g\" stroke=\"#ccc\"/>\n", x.locate(v), top, bottom)
		text(x.locate(v), bottom+17, "middle", fmt.Sprintf("%.6g", v))
	}
	for _, v := range y.chooseTicks() {
		fmt.Fprintf(b, "<path d=\"M%g %.1fH%g\" stroke=\"#ccc\"/>\n", left, y.locate(v), right)
		text(left-6, y.locate(v)+4, "end", fmt.Sprintf("%.6g", v))
	}
	for i, l := range lines {
		style := fmt.Sprintf(`fill="none" stroke-width="2" stroke=%q`, palette[l.Colour%len(palette)])
		if l.Dashed || l.Colour >= len(palette) {
			style += ` stroke-dasharray="8 4"`
		}
		fmt.Fprintf(b, `<polyline %s points="`, style)
		for _, p := range l.Points {
			fmt.Fprintf(b, "%.1f,%.1f ", x.locate(p.X), y.locate(p.Y))
		}
		legendY := top + 6 + 17*float64(i)
		fmt.Fprintf(b, "\"/>\n<path d=\"M%g %gh28\" %s/>\n", right+14, legendY, style)
		text(right+48, legendY+4, "start", l.Name)
	}
	for i, bar := range c.Bars {
		middle := left + (right-left)*(float64(i)+0.5)/float64(len(c.Bars))
		fmt.Fprintf(b, "<path d=\"M%.1f %gV%.1f\" stroke-width=\"36\" stroke=%q/>\n", middle, bottom, y.locate(bar.Value), palette[0])
		text(middle, bottom+17, "middle", bar.Name)
	}
	return append(b.Bytes(), "</svg>\n"...)
}

// axis maps values to the pixels between from and to.
type axis struct {
	log       bool
	from, to  float64
	values    []float64
	low, high float64 // scaled; chooseTicks sets them
}

func (a *axis) accepts(v float64) bool { return !math.IsNaN(a.scale(v)) && !math.IsInf(a.scale(v), 0) }

func (a *axis) scale(v float64) float64 {
	if a.log {
		return math.Log10(v)
	}
	return v
}

func (a *axis) locate(v float64) float64 {
	return a.from + (a.to-a.from)*(a.scale(v)-a.low)/(a.high-a.low)
}

// chooseTicks returns round values that enclose all values, and makes the outer two the ends of the axis.
func (a *axis) chooseTicks() (ticks []float64) {
	if len(a.values) == 0 {
		return nil
	}
	low, high, step := a.scale(slices.Min(a.values)), a.scale(slices.Max(a.values)), 1.0
	if !a.log && high > low {
		step = math.Pow10(int(math.Floor(math.Log10((high - low) / 2))))
		for _, factor := range []float64{2, 2.5} {
			if (high-low)/step > 8 {
				step *= factor
			}
		}
	}
	first := math.Floor(low / step)
	last := max(math.Ceil(high/step), first+1)
	a.low, a.high = first*step, last*step
	for i := range int(last-first) + 1 {
		v := (first + float64(i)) * step
		if a.log {
			v = math.Pow10(int(v))
		}
		ticks = append(ticks, v)
	}
	return ticks
}
