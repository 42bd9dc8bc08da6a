package regiontest

import (
	"flag"
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

var (
	widthSizes = flag.String("width-sizes", "", "the entries of the short and of the long list")
	widthGoals = flag.String("width-goals", ".", "a pattern for the names of the goals to measure, or nothing")
	widthRows  = flag.String("width-rows", ".", "the same for the operations' ids, and for the commands with 'vigie ' before them")
)

// TestWidth is make bench-width. Each list is imported once, and serves all rows.
// It is a test so that its countries can run side by side, and it fails only if a row cannot be measured.
func TestWidth(t *testing.T) {
	if *widthSizes == "" {
		t.Skip("runs with make bench-width")
	}
	report := benchmarks.Report{Machine: eval.ThisMachine(time.Now())}
	_, err := fmt.Sscan(*widthSizes, &report.Short.Entries, &report.Long.Entries)
	must(t, err)
	report.Release.Entries = report.Long.Entries
	goals := slices.DeleteFunc(slices.Clone(benchmarks.Goals), func(g benchmarks.Goal) bool { return !isChosen(*widthGoals, g.Name) })
	ofGrowth := slices.DeleteFunc(slices.Clone(goals), func(g benchmarks.Goal) bool { return !g.IsOfGrowth })
	ofRelease := slices.DeleteFunc(slices.Clone(goals), func(g benchmarks.Goal) bool { return g.IsOfGrowth })
	if len(goals) == len(benchmarks.Goals) {
		ofGrowth = goals // The manual's table shows every cost on the short list.
	}

	// A failure ends only its own country, and the report has the rest.
	this, release := os.Getenv("VIGIE_BINARY"), os.Getenv("VIGIE_LAST_RELEASE")
	hasRows := *widthRows != ""
	t.Run("on", func(t *testing.T) {
		t.Run("long", func(t *testing.T) { measureCountry(t, this, goals, hasRows, &report.Long) })
		t.Run("release", func(t *testing.T) { measureCountry(t, release, ofRelease, false, &report.Release) })
		t.Run("short", func(t *testing.T) { measureCountry(t, this, ofGrowth, hasRows, &report.Short) })
	})

	if hasRows {
		fmt.Fprint(os.Stdout, "\n", report.FormatRows())
	}
	if len(goals) > 0 {
		fmt.Fprint(os.Stdout, "\n", report.FormatGoals())
	}
	must(t, benchmarks.WriteJSON("../../../../benchmarks/out", "width", report))
	if len(goals) == len(benchmarks.Goals) && report.Long.Entries >= 100_000 && len(report.Long.Goals) == len(goals) {
		section := "#" + report.Machine.Heading("Results", "make bench-width") + formatCosts(report) // It is part of a section.
		must(t, benchmarks.WriteSection("../../../../docs/benchmarks", "width", section))
	}
}

// formatCosts returns the manual's table. It leaves out the goals and the last release, which tell a user nothing.
func formatCosts(report benchmarks.Report) string {
	var page eval.Page
	page.Head(fmt.Sprintf("work | among %d | among %d", report.Short.Entries, report.Long.Entries))
	for _, goal := range benchmarks.Goals {
		_, short := goal.ReadFigure(report.Short)
		_, long := goal.ReadFigure(report.Long)
		page.Row(goal.Work, short, long)
	}
	return page.String()
}

func isChosen(pattern, name string) bool {
	return pattern != "" && regexp.MustCompile(pattern).MatchString(name)
}

// measureCountry starts a country of a program, and measures the goals there, and then the rows.
func measureCountry(t *testing.T, binary string, goals []benchmarks.Goal, hasRows bool, into *benchmarks.Results) {
	t.Parallel()
	into.Goals, into.Rows = map[string]benchmarks.Result{}, map[string]benchmarks.Result{}
	if len(goals) == 0 && !hasRows {
		return
	}
	country, err := benchmarks.StartCountry(t.Context(), binary, into.Entries)
	defer func() { must(t, country.Close()) }()
	must(t, err)
	for _, goal := range goals {
		into.Goals[goal.Name] = announce(t, goal.Name, benchmarks.NewResult(goal.Measure(country, t.Context())))
	}
	if hasRows {
		measureRows(t, country, into.Rows)
	}
}

// announce prints a result at once, since the tables come only after minutes.
func announce(t *testing.T, row string, result benchmarks.Result) benchmarks.Result {
	fmt.Fprintf(os.Stderr, "%s %s: %s: %.3f s %s\n", time.Now().Format(time.TimeOnly), path.Base(t.Name()), row, result.Seconds(), result.Note)
	// The last release may refuse what this program must not, such as a first search by text.
	if result.HasFailed() && path.Base(t.Name()) != "release" {
		t.Fail()
	}
	return result
}
