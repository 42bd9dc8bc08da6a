package eval

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Share is the unit of a goal whose bound and values are shares of 1: they are
// written in percent.
const Share = "%"

// Goal is a bound that the project set itself, with what was measured.
type Goal struct {
	What string `json:"what"`
	// Want is the bound; a value reaches it from above or, when AtMost is set,
	// from below.
	Want   float64 `json:"want"`
	AtMost bool    `json:"at_most,omitempty"`
	Unit   string  `json:"unit,omitempty"`
	// Value is what is judged, of several passes the median; nil when it wasn't
	// measured, and then the goal is not reached. Best is that of the best pass.
	Value *float64 `json:"value"`
	Best  *float64 `json:"best,omitempty"`
	// Interval is the 95 % interval of Value, which says how much it means; Rests
	// are the counts that it rests on.
	Interval *[2]float64 `json:"interval_95,omitempty"`
	Rests    string      `json:"rests_on,omitempty"`
	Reached  bool        `json:"reached"`
}

// AtMost returns the goal that a value stays at or below want, judged by the values of the passes.
func AtMost(what string, want float64, unit string, passes ...float64) Goal {
	return Goal{What: what, Want: want, AtMost: true, Unit: unit}.Judge(passes...)
}

// AtLeast returns the goal that a value reaches want, judged by the values of the passes.
func AtLeast(what string, want float64, unit string, passes ...float64) Goal {
	return Goal{What: what, Want: want, Unit: unit}.Judge(passes...)
}

// Judge fills the goal with its values, one for each pass. Without any it stays
// unmeasured and not reached. Of an even number the worse of the two in the
// middle is the median.
func (g Goal) Judge(passes ...float64) Goal {
	if len(passes) == 0 {
		return g
	}
	s := slices.Sorted(slices.Values(passes))
	if !g.AtMost {
		slices.Reverse(s) // best first
	}
	g.Best, g.Value = nil, &s[len(s)/2]
	if len(s) > 1 {
		g.Best = &s[0]
	}
	g.Reached = g.reaches(*g.Value)
	return g
}

func (g Goal) reaches(v float64) bool {
	return g.AtMost && v <= g.Want || !g.AtMost && v >= g.Want
}

// GoalTable lists the measured values as Markdown, to three significant digits. Columns that no goal fills are left out.
// Bounds and verdicts are in the JSON only.
func GoalTable(goals []Goal) string {
	intervals := slices.ContainsFunc(goals, func(g Goal) bool { return g.Interval != nil })
	counts := slices.ContainsFunc(goals, func(g Goal) bool { return g.Rests != "" })
	var b strings.Builder
	row := func(figure, value, interval, restsOn string) {
		cells := []string{figure, value}
		if intervals {
			cells = append(cells, interval)
		}
		if counts {
			cells = append(cells, restsOn)
		}
		fmt.Fprintf(&b, "| %s |\n", strings.Join(cells, " | "))
	}
	row("figure", "measured", "95 % interval", "rests on")
	row("---", "---", "---", "---")
	for _, g := range goals {
		value, interval := "not measured", ""
		if g.Value != nil {
			value = g.formatValue(*g.Value)
		}
		if g.Interval != nil {
			interval = g.formatValue(g.Interval[0]) + " to " + g.formatValue(g.Interval[1])
		}
		row(g.What, value, interval, g.Rests)
	}
	return b.String()
}

// formatValue writes a value in the goal's unit.
func (g Goal) formatValue(v float64) string {
	if g.Unit == Share {
		v *= 100
	}
	v, _ = strconv.ParseFloat(fmt.Sprintf("%.3g", v), 64) // rounded, then written without an exponent
	return strings.TrimSpace(strconv.FormatFloat(v, 'f', -1, 64) + " " + g.Unit)
}

// Details separates the summary of a report from its details. A run prints both;
// the manual keeps the summary only.
const Details = "\n<!-- details -->\n"
