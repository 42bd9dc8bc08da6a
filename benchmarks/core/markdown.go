package core

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"vigie/benchmarks"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b strings.Builder
	b.WriteString(r.Machine.Heading("Results", "make bench-core"))
	b.WriteString("| query | entries | gallery | p50 | p99 | node p50 | node p99 | stages p50 | rank 1 |\n")
	b.WriteString("|---|---|---|---|---|---|---|---|---|\n")
	for _, q := range slices.Concat(r.Names, r.Photos) {
		found := ""
		if q.Found > 0 {
			found = fmt.Sprintf("%.2f", q.Found)
		}
		gallery := "–" // no face was searched
		if q.Gallery > 0 {
			gallery = strconv.Itoa(q.Gallery)
		}
		fmt.Fprintf(&b, "| %s | %d | %s | %.1f | %.1f | %.1f | %.1f | %s | %s |\n", q.What, q.Entries, gallery,
			q.Latency.P50, q.Latency.P99, q.Node.P50, q.Node.P99, stageText(q.Stages), found)
	}
	r.photoTables(&b)
	b.WriteString(benchmarks.Details)
	b.WriteString("| picture, pass by pass | p50 | p99 | go-face p50 | ratio |\n|---|---|---|---|---|\n")
	for _, p := range r.PhotoPasses {
		fmt.Fprintf(&b, "| %s | %.1f | %.1f | %.1f | %.2f |\n", p.What, p.Latency.P50, p.Latency.P99, p.GoFace.P50, p.Ratio)
	}
	b.WriteString("\nDurable REST writes (one entry each, acknowledged by the leader after a majority's fsync):\n\n" +
		"| clients | writes/s | p50 | p99 | failed |\n|---|---|---|---|---|\n")
	for _, w := range r.Writes {
		fmt.Fprintf(&b, "| %d | %.0f | %.1f | %.1f | %d |\n", w.Clients, w.PerSecond, w.Latency.P50, w.Latency.P99, w.Failed)
	}
	b.WriteString("\nImport (batches of 256 over REST, each entry with a name and a template):\n\n| entries | entries/s |\n|---|---|\n")
	for _, i := range r.Imports {
		fmt.Fprintf(&b, "| %d | %.0f |\n", i.Entries, i.PerSecond)
	}
	b.WriteString("\nFace search alone, in one process, templates drawn from the cohort's mean and covariance, half of the probes mated:\n\n| templates | top 10 p50 | p99 | at FPIR 1 % p50 | p99 | build |\n|---|---|---|---|---|---|\n")
	for _, f := range r.Faces {
		fmt.Fprintf(&b, "| %d | %.2f | %.2f | %.2f | %.2f | %.0f |\n", f.Templates, f.Top10.P50, f.Top10.P99, f.AtPoint.P50, f.AtPoint.P99, f.BuildMS)
	}
	return b.String()
}

// photoTables gives the goals of the photo path and its throughput.
func (r *Report) photoTables(b *strings.Builder) {
	if len(r.PhotoPasses) == 0 {
		return
	}
	b.WriteString("\n" + benchmarks.GoalTable(r.Goals))
	b.WriteString("\nPortraits per second, two clients:")
	for _, rate := range r.Rates {
		fmt.Fprintf(b, " %.1f on one core, %.1f on two (%.2f x);", rate.OneCore, rate.TwoCores, rate.Ratio)
	}
	fmt.Fprintf(b, " memory with an empty list: %.0f MB.\n", r.WorkersMB)
}

func stageText(s map[string]float64) string {
	names := slices.Sorted(maps.Keys(s))
	for i, n := range names {
		names[i] = fmt.Sprintf("%s %.1f", n, s[n])
	}
	return strings.Join(names, ", ")
}
