package eval

import (
	"fmt"
	"strings"
)

// Page collects a report as Markdown. Prose goes through its io.Writer, and tables through Head and the rows.
type Page struct{ strings.Builder }

// Head begins a table. An argument may hold several headings, with " | " between them.
func (p *Page) Head(headings ...string) {
	line := strings.Join(headings, " | ")
	p.WriteString(strings.Join(strings.Fields("| "+line+" |"), " "))
	p.WriteString("\n|" + strings.Repeat("---|", strings.Count(line, "|")+1) + "\n")
}

// Row adds a row to the table. Each cell is written as fmt.Sprint writes it.
func (p *Page) Row(cells ...any) {
	for _, cell := range cells {
		fmt.Fprintf(p, "| %v ", cell)
	}
	p.WriteString("|\n")
}

// Rowf adds a row whose format has " | " between the cells.
func (p *Page) Rowf(format string, args ...any) { p.Row(fmt.Sprintf(format, args...)) }

// LatencyRow adds a row with the count, the quantiles and the longest of some times, in whole milliseconds.
func (p *Page) LatencyRow(what string, l Latency) {
	p.Rowf("%s | %d | %.0f | %.0f | %.0f | %.0f", what, l.Count, l.P50, l.P95, l.P99, l.Max)
}

// Details separates the summary of a report from its details. A run prints both; the manual keeps the summary only.
const Details = "\n<!-- details -->\n"
