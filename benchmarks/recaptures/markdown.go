package recaptures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/benchmarks"
)

// Markdown gives the tables for the area's page in docs/benchmarks: the cues combined, and as details each cue too.
func (r *Report) Markdown() string {
	cues := slices.Sorted(maps.Keys(r.Cues))
	combined := slices.DeleteFunc(slices.Clone(cues), func(cue string) bool { return !strings.HasPrefix(cue, "all") })
	return r.formatCues(combined) + benchmarks.Details + r.formatCues(cues)
}

func (r *Report) formatCues(cues []string) string {
	var b strings.Builder
	var counts []string
	for _, g := range slices.Sorted(maps.Keys(r.BonaFide)) {
		counts = append(counts, fmt.Sprintf("%s %d", plain(g), r.BonaFide[g]))
	}
	attacks := 0
	for _, n := range r.Attacks {
		attacks += n
	}
	fmt.Fprintf(&b, "%d pictures of persons on whom nothing was fitted. Real photos, one a person: %s.\n\n",
		attacks, strings.Join(counts, ", "))
	b.WriteString("Share of the attacks that go unnoticed (APCER) where no group's BPCER is above 1 % / 5 %:\n\n")
	r.table(&b, cues, "attack", r.Attacks, func(c Cue, key, name string) float64 { return c.At[key].APCER[name] })
	b.WriteString("\nReal photos doubted (BPCER) where the limit for 1 % / 5 % is set in the studio, on the set's own portraits and the good camera alone:\n\n")
	r.table(&b, cues, "group", r.BonaFide, func(c Cue, key, name string) float64 { return c.Studio[key][name] })
	return b.String()
}

// table has a row for each group or instrument and a column for each cue.
func (r *Report) table(b *strings.Builder, cues []string, what string, rows map[string]int, value func(c Cue, key, name string) float64) {
	fmt.Fprintf(b, "| %s | pictures | %s |\n|---|---|%s\n", what, strings.Join(cues, " | "), strings.Repeat("---|", len(cues)))
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		fmt.Fprintf(b, "| %s | %d |", plain(name), rows[name])
		for _, cue := range cues {
			fmt.Fprintf(b, " %.0f / %.0f %% |", 100*value(r.Cues[cue], "1%", name), 100*value(r.Cues[cue], "5%", name))
		}
		b.WriteString("\n")
	}
}

func plain(name string) string { return strings.ReplaceAll(name, "_", " ") }
