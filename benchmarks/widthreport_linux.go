package benchmarks

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"vigie/matcher/eval"
)

// The units of goals that are not about processor time.
const (
	megabytes = "MB"
	perSecond = "a second"
)

// Result is the cost of one row. Note says why the row has no cost, or what went wrong.
type Result struct {
	Cost
	Note string `json:",omitempty"`
}

// NewResult makes the note from an error.
func NewResult(cost Cost, err error) Result {
	if err == nil {
		return Result{Cost: cost}
	}
	return Result{cost, fmt.Sprintf("%s%.300s", failed, strings.Join(strings.Fields(err.Error()), " "))}
}

const failed = "failed: "

// HasFailed reports whether the note is that of an error.
func (r Result) HasFailed() bool { return strings.HasPrefix(r.Note, failed) }

// Results holds what one country has measured, by the rows' names.
type Results struct {
	Entries     int
	Goals, Rows map[string]Result
}

// Report is one run: this program on both lists, and the last release on the long one.
type Report struct {
	Machine              eval.Machine
	Short, Long, Release Results
}

// ReadFigure returns the figure that a goal is about, and the same in words.
func (g Goal) ReadFigure(from Results) (float64, string) {
	result, isMeasured := from.Goals[g.Name]
	if !isMeasured {
		return 0, ""
	}
	figure := map[string]float64{"": result.Seconds(), megabytes: result.CommandMB, perSecond: result.WakeUps}[g.unit]
	return figure, strings.TrimSpace(round(figure) + " " + cmp.Or(g.unit, "s") + " " + result.Note)
}

// round writes a figure to three significant digits, without an exponent.
func round(figure float64) string {
	figure, _ = strconv.ParseFloat(fmt.Sprintf("%.3g", figure), 64)
	return strconv.FormatFloat(figure, 'f', -1, 64)
}

// FormatGoals returns the table of the goals that were measured.
func (r Report) FormatGoals() string {
	var page eval.Page
	page.Head(fmt.Sprintf("work | among %d | among %d | last release, among %[2]d | ratio | goal", r.Short.Entries, r.Long.Entries))
	for _, goal := range Goals {
		short, shortText := goal.ReadFigure(r.Short)
		long, longText := goal.ReadFigure(r.Long)
		base, releaseText := goal.ReadFigure(r.Release)
		against := "of the release"
		if goal.IsOfGrowth {
			base, against = short, "of the short list"
		}
		verdict := fmt.Sprint(goal.AtMost)
		if isMet := long <= goal.AtMost*base && r.Long.Goals[goal.Name].Note == ""; !isMet {
			verdict += ", missed"
		}
		if longText != "" {
			page.Row(goal.Work, shortText, longText, releaseText, fmt.Sprintf("%.2f %s", long/base, against), verdict)
		}
	}
	return page.String()
}

// FormatRows returns the table of all operations and commands, the costliest on the long list first.
func (r Report) FormatRows() string {
	var page eval.Page
	page.Head(fmt.Sprintf("operation or command | s among %d | s among %d | growth", r.Short.Entries, r.Long.Entries),
		"nodes, s | command, s | node, MB | command, MB | note")
	names := slices.SortedFunc(maps.Keys(r.Long.Rows), func(a, b string) int {
		return cmp.Or(cmp.Compare(r.Long.Rows[b].Seconds(), r.Long.Rows[a].Seconds()), cmp.Compare(a, b))
	})
	for _, name := range names {
		short, long := r.Short.Rows[name], r.Long.Rows[name]
		if long.Seconds() == 0 {
			page.Rowf("%s | | | | | | | | %s", name, long.Note)
			continue
		}
		page.Rowf("%s | %.3f | %.3f | %.1f | %.3f | %.3f | %.0f | %.0f | %s", name, short.Seconds(), long.Seconds(),
			long.Seconds()/short.Seconds(), long.NodeSeconds, long.CommandSeconds, long.NodeMB, long.CommandMB, cmp.Or(long.Note, short.Note))
	}
	return page.String()
}
