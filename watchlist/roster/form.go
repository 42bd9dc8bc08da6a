package roster

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist/sheet"
)

// listLabelled returns the filled cells of a row, where "Nom : SOW" counts as two.
func listLabelled(row sheet.Row) []string {
	cells := slices.DeleteFunc(slices.Clone(row.Cells), func(text string) bool { return text == "" || text == ":" })
	if len(cells) > 0 {
		if label, value, _ := strings.Cut(cells[0], ":"); value != "" {
			return append([]string{strings.TrimSpace(label), strings.TrimSpace(value)}, cells[1:]...)
		}
	}
	return cells
}

// isForm reports whether a sheet has its headers below each other, and no row of headers.
func isForm(s *sheet.Sheet, kind Kind) bool {
	var labels []string
	for _, row := range s.Rows[:min(len(s.Rows), maxTitles)] {
		cells := listLabelled(row)
		if len(cells) < 2 {
			continue
		}
		found := newColumns(cells, &Options{Kind: kind})
		if len(cells) == 3 && found.score() > 1 || found.score() > 2 && countFilled(row.Cells) > 6 {
			return false
		}
		for i := range found[1:] {
			if found[i].Field != Unused && found[i+1].Field != Unused && found[i:i+2].score() > 1 && !found[i+1].meaning.onlyRole {
				return false
			}
		}
		if isPersonField(found[0].Field) && !found[0].meaning.onlyRole {
			labels = append(labels, cells[0])
		}
	}
	found := newColumns(labels, &Options{Kind: kind})
	return found.has(FullName, Surname, Given) && found.score() > 1
}

// turnForm makes a table of one row of a form about one person. Any other form gives a table that refuses to be read.
func turnForm(s *sheet.Sheet, opt *Options) *table {
	t := &table{sheet: s, name: s.Name, opt: opt}
	var headers []string
	var person sheet.Row
	for _, row := range s.Rows {
		person.Pictures = append(person.Pictures, row.Pictures...)
		switch cells := listLabelled(row); {
		case len(cells) == 0 && row.Err == nil,
			len(cells) == 1 && isPersonField(readHeader(cells[0], opt.Kind).field) && !isHeading(cells[0]):
		case len(cells) == 1:
			t.titles = append(t.titles, row)
		case len(cells) != 2 || slices.Contains(headers, cells[0]) || len(headers) == sheet.MaxColumns:
			t.refusal = Problem{Sheet: s.Name, Line: row.Line, Code: "layout_form", Detail: "the headers stand below each other, and " +
				"the form may be about several persons: put the headers in one row, and each person in a row below it"}
			return t
		default:
			person.Line = cmp.Or(person.Line, row.Line)
			if person.Notes = append(person.Notes, row.Notes...); len(row.Struck) > 0 {
				person.Struck = append(person.Struck, len(headers))
			}
			headers, person.Cells = append(headers, cells[0]), append(person.Cells, cells[1])
		}
	}
	t.columns, t.rows = newColumns(headers, opt), []sheet.Row{person}
	return t
}
