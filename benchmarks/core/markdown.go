package core

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	b.Head("query | entries | p50 | p99 | node p50 | node p99 | rank 1")
	stages := ""
	for _, q := range slices.Concat(r.Names, r.Photos) {
		found := ""
		if q.Found > 0 {
			found = fmt.Sprintf("%.2f", q.Found)
		}
		b.Rowf("%s | %d | %.1f | %.1f | %.1f | %.1f | %s", q.What, q.Entries,
			q.Latency.P50, q.Latency.P99, q.Node.P50, q.Node.P99, found)
		stages += fmt.Sprintf("- %s, %d entries, %d faces: %s\n", q.What, q.Entries, q.Gallery, stageText(q.Stages))
	}
	r.photoTables(&b)
	b.WriteString(eval.Details + "Stages, p50:\n\n" + stages + "\n")
	b.Head("picture, pass by pass | p50 | p99 | go-face p50 | ratio")
	for _, p := range r.PhotoPasses {
		b.Rowf("%s | %.1f | %.1f | %.1f | %.2f", p.What, p.Latency.P50, p.Latency.P99, p.GoFace.P50, p.Ratio)
	}
	return b.String()
}

// photoTables gives the ratios, memory and throughput of the photo path. Its times are in the table of queries.
func (r *Report) photoTables(b *eval.Page) {
	if len(r.PhotoPasses) == 0 {
		return
	}
	others := slices.DeleteFunc(slices.Clone(r.Goals), func(g eval.Goal) bool { return g.Unit == "ms" })
	b.WriteString("\n" + eval.GoalTable(others))
	if len(r.Rates) == 0 {
		return
	}
	var rates []string
	for _, rate := range r.Rates {
		rates = append(rates, fmt.Sprintf("%.1f / %.1f", rate.OneCore, rate.TwoCores))
	}
	fmt.Fprintf(b, "\nPortraits per second from two clients, on one core / on two, in each pass: %s.\n", strings.Join(rates, ", "))
}

func stageText(s map[string]float64) string {
	names := slices.Sorted(maps.Keys(s))
	for i, n := range names {
		names[i] = fmt.Sprintf("%s %.1f", n, s[n])
	}
	return strings.Join(names, ", ")
}
