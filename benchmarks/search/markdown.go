package search

import (
	"fmt"
	"math"
	"strings"

	"vigie/matcher/eval"
)

// line is a row in one line, for the progress.
func (r Row) line() string {
	s := fmt.Sprintf("%-32s %-4s %-36s %9.1f %9.1f us", r.Name, r.Kind, r.Contender, r.MinUS, r.MedianUS)
	if r.RatioFlatMedian != nil {
		s += fmt.Sprintf("  flat x%.1f x%.1f", *r.RatioFlatMin, *r.RatioFlatMedian)
	}
	if r.Recall != nil {
		s += fmt.Sprintf("  recall %.3f", *r.Recall)
	}
	if r.Differences != nil && *r.Differences > 0 {
		s += fmt.Sprintf("  %d DIFFERENCES", *r.Differences)
	}
	return s
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	b.WriteString(r.Machine.Heading("Results", "make bench-search"))
	b.WriteString(eval.GoalTable(r.Goals))
	r.writeSummary(&b)
	b.WriteString(eval.Details)
	worst, typical := r.noise()
	fmt.Fprintf(&b, "Noise: the flat scan's median pass took %.2f times its best one typically, %.2f at worst.\n", typical, worst)
	r.rowTables(&b)
	r.writeTables(&b)
	for _, n := range r.Notes {
		fmt.Fprintf(&b, "- %s\n", n)
	}
	return b.String()
}

// writeSummary writes the times of non-mated queries, which most travellers make, and what the memory allows.
func (r *Report) writeSummary(b *eval.Page) {
	var rows []Row
	for _, row := range r.Rows {
		if row.Kind == "miss" {
			rows = append(rows, row)
		}
	}
	columns := eval.GroupBy(rows, func(row Row) string { return row.Contender })
	b.WriteString("\nMedian milliseconds per non-mated face on one core:\n\n")
	headings := []string{"templates"}
	for _, column := range columns {
		headings = append(headings, column[0].Contender)
	}
	b.Head(headings...)
	for _, line := range eval.GroupBy(rows, func(row Row) string { return row.Name }) {
		cells := []any{line[0].Name}
		for _, column := range columns {
			median := ""
			if cell := (judge{r}).row(line[0].Name, "miss", column[0].Contender); cell != nil {
				median = fmt.Sprintf("%.2f", cell.MedianUS/1000)
			}
			cells = append(cells, median)
		}
		b.Row(cells...)
	}
	b.WriteString("\n")
	for _, s := range r.Stream {
		fmt.Fprintf(b, "- One core reads %.1f GB/s from the %s.\n", s.Median, s.Where)
	}
	for _, m := range r.Memory {
		fmt.Fprintf(b, "- A %s template takes %.0f bytes of memory, of which %d are codes.\n", m.Space, m.Resident, m.Hot)
	}
}

// noise gives the median over the best pass of the flat scans: the worst of them
// and the typical one.
func (r *Report) noise() (worst, typical float64) {
	var all []float64
	for _, row := range r.Rows {
		if row.Contender == flatName {
			v := row.MedianUS / row.MinUS
			all, worst = append(all, v), math.Max(worst, v)
		}
	}
	return worst, median(all)
}

// rowTables writes a table per space.
func (r *Report) rowTables(b *eval.Page) {
	for _, rows := range eval.GroupBy(r.Rows, func(row Row) string { return row.Space }) {
		s := rows[0].Space
		queries := rows[0].Queries
		for _, row := range rows {
			queries = min(queries, row.Queries)
		}
		fmt.Fprintf(b, "\n%s space, microseconds per query, least and median of %d passes of %d queries or more:\n\n",
			strings.ToUpper(s[:1])+s[1:], rows[0].Passes, queries)
		b.Head("comparison | queries | contender | least | median | x flat, least | x flat, median | recall at 10 / 1")
		for _, row := range rows {
			who := row.Contender
			if row.Kernel != "" {
				who += " (" + row.Kernel + ")"
			}
			b.Rowf("%s | %s | %s | %.1f | %.1f | %s | %s | %s", row.Name, row.Kind, who,
				row.MinUS, row.MedianUS, times(row.RatioFlatMin), times(row.RatioFlatMedian), found(row))
		}
	}
}

func times(v *float64) string {
	if v == nil {
		return ""
	}
	return fmt.Sprintf("%.1f", *v)
}

// found tells what of the true answer a contender gave.
func found(r Row) string {
	switch {
	case r.Differences != nil && *r.Differences == 0:
		return "exact"
	case r.Differences != nil:
		return fmt.Sprintf("**%d answers differ**", *r.Differences)
	case r.Recall != nil:
		return fmt.Sprintf("%.3f / %.3f", *r.Recall, *r.RecallAt1)
	}
	return ""
}

func (r *Report) writeTables(b *eval.Page) {
	if l := r.Load; l != nil {
		fmt.Fprintf(b, "\nQueries at %d a second on %d templates (%s, distance %.3f), alone and while %.0f entries a second are applied one by one, %d slices of %g s each by turns; from when a query was due to its answer: alone p50 %.2f, p99 %.2f, longest %.2f ms; with inserts p50 %.2f, p99 %.2f, longest %.2f ms (p99 x%.2f, slice by slice %s). Apply, after which an entry is visible: p50 %.3f, p99 %.3f, longest %.2f ms.\n",
			l.QueryRate, l.N, l.Space, l.Tau, l.PerSecond, l.Slices, l.Seconds, l.Alone.P50, l.Alone.P99, l.Alone.Max,
			l.Under.P50, l.Under.P99, l.Under.Max, l.RatioP99, ratios(l.Ratios), l.Apply.P50, l.Apply.P99, l.Apply.Max)
		fmt.Fprintf(b, "Inserting: %d of %d new entries were not found at once.\n", l.Unseen, soughtAtOnce)
	}
	if l := r.Reload; l != nil {
		fmt.Fprintf(b, "\nStarting with %d templates (%s): built from the entries in %.1f s; the sealed files (%d MB) written in %.1f s and loaded, from the system's cache, until the first answer in %.2f s at best, %.2f median of %d.\n",
			l.N, l.Space, l.Rebuild, l.Bytes/1_000_000, l.Save, l.Load, l.LoadMedian, l.Loads)
	}
	b.WriteByte('\n')
}

// ratios lists them.
func ratios(values []float64) string {
	list := make([]string, len(values))
	for i, r := range values {
		list[i] = fmt.Sprintf("x%.2f", r)
	}
	return strings.Join(list, " ")
}

// count writes a number of templates shortly.
func count(n int) string {
	switch {
	case n >= 1_000_000 && n%1_000_000 == 0:
		return fmt.Sprintf("%dM", n/1_000_000)
	case n >= 1000 && n%1000 == 0:
		return fmt.Sprintf("%dk", n/1000)
	}
	return fmt.Sprint(n)
}
