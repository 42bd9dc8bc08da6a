package roster

import (
	"slices"

	"vigie/watchlist/sheet"
)

// isStacked reports whether two rows of headers describe two rows of each person, as "Nom" does above "Prénoms".
func isStacked(upper, lower sheet.Row, kind Kind) bool {
	if lower.Line != upper.Line+1 || holdsValues(lower.Cells) || countFilled(upper.Cells) < 2 ||
		countFilled(upper.Cells) == 2 && newColumns(upper.Cells, &Options{Kind: kind}).score() < 2 && headerKey(upper.Cells[0]) != "no" {
		return false
	}
	for i, text := range upper.Cells {
		spans := cellAt(upper, i+1) == "" && cellAt(lower, i+1) != ""
		if spans || !isHeaderWord(cellAt(lower, i)) || isHeading(cellAt(lower, i)) {
			continue
		}
		above, below := readHeader(text, kind), readHeader(cellAt(lower, i), kind)
		if isMainName(above.field) && isPersonField(below.field) && below.field != FullName && above.field != below.field &&
			above.language&below.language != 0 {
			return true
		}
	}
	return false
}

// unstack puts each person's second row behind the first. The rows must be numbered, since nothing else says where a person begins.
func unstack(s *sheet.Sheet, at int, opt *Options) *table {
	t := &table{sheet: s, name: s.Name, titles: s.Rows[:at], opt: opt}
	width := max(len(s.Rows[at].Cells), len(s.Rows[at+1].Cells))
	pair := func(upper, lower sheet.Row) sheet.Row {
		cells := make([]string, 2*width)
		for i := range width {
			cells[i] = cellAt(upper, i)
			text, header := cellAt(lower, i), cellAt(s.Rows[at+1], i)
			if text != cells[i] || header != "" && header != cellAt(s.Rows[at], i) {
				cells[width+i] = text
			}
		}
		upper.Cells, upper.Pictures, upper.Struck = cells, slices.Concat(upper.Pictures, lower.Pictures), slices.Clone(upper.Struck)
		for _, i := range lower.Struck {
			upper.Struck = append(upper.Struck, width+i)
		}
		return upper
	}
	t.columns = newColumns(pair(s.Rows[at], s.Rows[at+1]).Cells, opt)
	for rows := s.Rows[at+2:]; len(rows) > 0; rows = rows[1:] {
		upper, lower := rows[0], sheet.Row{}
		numbered := enumerator.MatchString(cellAt(upper, 0) + ".")
		if numbered && len(rows) > 1 && rows[1].Line == upper.Line+1 && (cellAt(rows[1], 0) == "" || rows[1].Cells[0] == upper.Cells[0]) {
			lower, rows = rows[1], rows[1:]
		}
		if !numbered && countFilled(upper.Cells) > 1 || max(len(upper.Cells), len(lower.Cells)) > width || lower.Err != nil {
			t.refusal = Problem{Sheet: s.Name, Line: upper.Line, Code: "layout_stacked", Detail: "each person takes two rows, " +
				"and this one can't be paired: number the persons in the first column, or give each header a column of its own"}
			break
		}
		t.rows = append(t.rows, pair(upper, lower))
	}
	return t
}
