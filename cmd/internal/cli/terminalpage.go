package cli

import (
	"slices"
	"strings"

	"vigie/watchlist/plaintext"
)

// Page collects the rows of one output. Neighbouring rows of several cells form a table.
type Page struct {
	Screen
	rows []row
	// unfinished is what was written after the last line break.
	unfinished string
}

type row struct {
	cells  []string
	style  Style
	isHead bool
}

// AddRow adds a row. A cell may have several lines, and cannot control the terminal.
func (p *Page) AddRow(style Style, cells ...string) {
	r := row{style: style, cells: make([]string, max(1, len(cells)))}
	for i, cell := range cells {
		r.cells[i] = plaintext.Neutralise(cell)
	}
	p.rows = append(p.rows, r)
}

// AddHead begins a table with the headings of its columns.
func (p *Page) AddHead(labels ...string) {
	p.AddRow(Strong, labels...)
	p.rows[len(p.rows)-1].isHead = true
}

// Write adds a row for each line, with tabs between its cells.
func (p *Page) Write(b []byte) (int, error) {
	lines := strings.Split(p.unfinished+string(b), "\n")
	for _, line := range lines[:len(lines)-1] {
		p.AddRow(Plain, strings.Split(line, "\t")...)
	}
	p.unfinished = lines[len(lines)-1]
	return len(b), nil
}

// Render returns the page as it is shown.
func (p *Page) Render() string {
	var out strings.Builder
	for rows := p.rows; len(rows) > 0; {
		block := rows[:countBlock(rows)]
		rows = rows[len(block):]
		layOut := p.chooseLayout(block)
		for _, r := range block {
			for _, line := range layOut(r) {
				out.WriteString(p.Paint(r.style, strings.TrimRight(line, " ")) + "\n")
			}
		}
	}
	return out.String() + p.Fit(plaintext.Neutralise(p.unfinished))
}

// countBlock returns how many rows share the columns of the first.
func countBlock(rows []row) int {
	first := rows[0]
	end := slices.IndexFunc(rows[1:], func(r row) bool {
		leavesTable := first.isHead && len(r.cells) != len(first.cells)
		return leavesTable || r.isHead || len(r.cells) == 1 || len(first.cells) == 1
	})
	if end < 0 {
		return len(rows)
	}
	return end + 1
}
