package cli

import (
	"slices"
	"strings"
)

// between separates cells that have lost their columns.
const between = " · "

// narrowestText is the least width to which a column of text is wrapped.
const narrowestText = 24

// chooseLayout returns the function that turns each row of a block into lines.
func (s Screen) chooseLayout(block []row) func(row) []string {
	widths := measureColumns(block, func(cell string) []string { return strings.Split(cell, "\n") })
	switch {
	case sumColumns(widths) <= s.Width:
		return func(r row) []string { return alignCells(r.cells, widths) }
	case len(widths) == 1:
		return func(r row) []string { return s.wrapCell("", r.cells[0]) }
	case block[0].isHead:
		return s.layOutTable(block, widths)
	}
	return s.layOutFields(block, widths)
}

// measureColumns returns the width of each column's widest part, of the parts into which split divides a cell.
func measureColumns(block []row, split func(string) []string) (widths []int) {
	for _, r := range block {
		for i, cell := range r.cells {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			for _, part := range split(cell) {
				widths[i] = max(widths[i], MeasureText(part))
			}
		}
	}
	return widths
}

func sumColumns(widths []int) int {
	sum := len(gap) * (len(widths) - 1)
	for _, width := range widths {
		sum += width
	}
	return sum
}

// alignCells wraps each cell within its column.
func alignCells(cells []string, widths []int) (lines []string) {
	start := 0
	for i, cell := range cells {
		var parts []string
		for line := range strings.SplitSeq(cell, "\n") {
			parts = append(parts, Screen{Width: widths[i]}.Wrap("", "", line)...)
		}
		for n, part := range parts {
			if n == len(lines) {
				lines = append(lines, "")
			}
			lines[n] = pad(lines[n], start) + part
		}
		start += widths[i] + len(gap)
	}
	return lines
}

// layOutTable keeps the first columns of a table that is too wide. The other cells stand under their row, each with its heading.
func (s Screen) layOutTable(block []row, full []int) func(row) []string {
	widths := measureColumns(block, strings.Fields)
	for i := range widths {
		widths[i] = max(widths[i], min(full[i], narrowestText))
		hasCommand := func(r row) bool { return commandStart.MatchString(r.cells[i]) }
		if slices.ContainsFunc(block, hasCommand) { // A command could not be copied from between other columns.
			widths[i] = full[i]
		}
	}
	for len(widths) > 0 && sumColumns(widths) > s.Width {
		widths = widths[:len(widths)-1]
	}
	for i := range widths {
		widths[i] = min(full[i], widths[i]+s.Width-sumColumns(widths))
	}
	kept := len(widths)
	return func(r row) []string {
		lines := alignCells(r.cells[:kept], widths)
		if r.isHead {
			return lines
		}
		return append(lines, s.listCells(block[0].cells[kept:], r.cells[kept:])...)
	}
}

// listCells writes the cells that are not empty after their headings, as many on a line as fit.
func (s Screen) listCells(headings, cells []string) (lines []string) {
	hasRoom := false
	for i, cell := range cells {
		if cell == "" || cell == "-" {
			continue
		}
		if headings[i] != "" {
			cell = strings.ToLower(headings[i]) + ": " + cell
		}
		own := s.wrapCell("", gap+strings.ReplaceAll(cell, "\n", "\n"+gap+gap))
		last := len(lines) - 1
		if hasRoom && len(own) == 1 && MeasureText(lines[last]+between+cell) <= s.Width {
			lines[last] += between + cell
		} else {
			lines = append(lines, own...)
		}
		hasRoom = len(own) == 1 && !commandStart.MatchString(cell)
	}
	return lines
}

// layOutFields wraps the values of each row beside its label, or under a label that takes more than a third of the width.
// Narrow columns after the first are part of the label.
func (s Screen) layOutFields(block []row, widths []int) func(row) []string {
	labels := 1
	for labels < len(widths)-1 && sumColumns(widths[:labels+1]) <= s.Width/3 {
		labels++
	}
	splitRow := func(r row) (label, text string) {
		n := min(labels, len(r.cells))
		return strings.Join(alignCells(r.cells[:n], widths), "\n"), joinValues(r.cells[n:])
	}
	isShort := func(label string) bool { return MeasureText(label) <= s.Width/3 && !strings.Contains(label, "\n") }
	column := len(gap)
	for _, r := range block {
		if label, _ := splitRow(r); isShort(label) {
			column = max(column, MeasureText(label+gap))
		}
	}
	return func(r row) []string {
		label, text := splitRow(r)
		switch {
		case text == "":
			return s.wrapCell("", label)
		case isShort(label):
			return s.wrapCell(pad(label, column), text)
		}
		indent, _ := cutIndent(label)
		return append(s.wrapCell("", label), s.wrapCell(pad(indent+gap+gap, column), text)...)
	}
}

// joinValues makes one text of the cells that are not empty. A command shares its line with no other cell.
func joinValues(cells []string) string {
	values := slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return cell == "" })
	if slices.ContainsFunc(values, commandStart.MatchString) {
		return strings.Join(values, "\n")
	}
	return strings.Join(values, between)
}
