package search

import (
	"fmt"

	"vigie/matcher/eval"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	b.WriteString("Median milliseconds per non-mated face on one core:\n\n")
	for i, line := range eval.GroupBy(r.Rows, func(row Row) string { return row.Name }) {
		headings, cells := []string{"templates"}, []any{line[0].Name}
		for _, row := range line {
			headings, cells = append(headings, row.Contender), append(cells, fmt.Sprintf("%.2f", row.Millis))
		}
		if i == 0 {
			b.Head(headings...)
		}
		b.Row(cells...)
	}
	fmt.Fprintf(&b, "\n- Of %d answers, %d differ from the float64 brute force.\n", r.Answers, r.Differences)
	for _, m := range r.Memory {
		fmt.Fprintf(&b, "- A %s template takes %d bytes of memory, of which %d are codes.\n", m.Space, m.Resident, m.Hot)
	}
	for _, note := range r.Notes {
		fmt.Fprintf(&b, "- %s\n", note)
	}
	return b.String()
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
