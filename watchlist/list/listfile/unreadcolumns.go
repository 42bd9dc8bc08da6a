package listfile

import (
	"iter"
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// codeColumnUnread is the code of the question about a column that would be kept among the facts, where no search compares it.
const codeColumnUnread = "column_unread"

const detailColumnUnread = "this column seems to hold document numbers or dates of birth, and was not read: say what it holds, " +
	"as in --column HEADER=passport, or answer that the persons are wanted without it"

const detailEndUnread = "this column may say when the search ends, and was not read: say so with --column HEADER=expires_at, " +
	"or answer that the persons are wanted until the end that you have set"

// isUnusedEnd reports whether a column of last days is kept among the facts, while no other column gives the entries' end.
func (l *List) isUnusedEnd(name string) bool {
	isKept := slices.ContainsFunc(l.Columns, func(c roster.Column) bool { return c.Name() == name && l.IsKept(c) })
	return isKept && !l.hasColumn(roster.ExpiresAt) && !l.isPublished()
}

// findUnreadColumns returns the names of the kept columns whose values look like document numbers or births.
func (l *List) findUnreadColumns(today time.Time) (names []string) {
	// A publisher's other dates are those of regulations, which may be as old as a birth.
	hasAllBirths := l.isPublished() && l.hasColumn(roster.Birth)
	for _, c := range l.Columns {
		if !l.IsKept(c) || slices.Contains(names, c.Name()) {
			continue
		}
		kind := cell.GuessColumn(c.Header, l.listUnreadCells(c.Name()), today)
		if kind == cell.DocumentNumbers || kind == cell.BirthDates && !hasAllBirths {
			names = append(names, c.Name())
		}
	}
	return names
}

// listUnreadCells returns the cells of the columns of a name.
func (l *List) listUnreadCells(name string) iter.Seq[string] {
	return func(yield func(string) bool) {
		var table *roster.Column
		at := -1
		for i := range l.rows {
			row := &l.rows[i]
			if columns := row.Columns(); table != &columns[0] {
				table = &columns[0]
				at = slices.IndexFunc(columns, func(c roster.Column) bool { return c.Name() == name })
			}
			if at < 0 {
				continue
			}
			for part := range row.AllRows() {
				if at < len(part.Cells) && !yield(part.Cells[at]) {
					return
				}
			}
		}
	}
}

// reviewUnreadColumns holds a row that has a number in one of the unread columns, unless the row has that document anyway.
func (v *reviewer) reviewUnreadColumns(s *Step, row *roster.Row) {
	if len(v.unread) == 0 {
		return
	}
	for _, text := range row.Texts(roster.Unused) {
		isRead := slices.ContainsFunc(row.Documents, func(d watchlist.Document) bool { return strings.Contains(text.Value, d.Number) })
		if slices.Contains(v.unread, text.Column) && strings.ContainsFunc(cell.DropLinks(text.Value), unicode.IsDigit) && !isRead {
			id := makeHoldID("unread " + text.Column)
			v.list.ask(s, Hold{ID: id, Code: codeColumnUnread, Column: text.Column, Text: text.Column, Detail: detailColumnUnread}, false)
		}
	}
}

// listReadColumns returns a row's columns without those whose cell was not understood, so that such a cell erases nothing.
func listReadColumns(row *roster.Row) []roster.Column {
	columns := row.Columns()
	for i, text := range row.Cells[:min(len(row.Cells), len(columns))] {
		// Arabic becomes question marks in a Windows encoding.
		if strings.Contains(text, "??") && strings.Trim(text, "? ") == "" {
			field := row.Columns()[i].Field
			columns = slices.DeleteFunc(slices.Clone(columns), func(c roster.Column) bool { return c.Field == field })
		}
	}
	for _, warning := range row.Warnings {
		at := slices.IndexFunc(columns, func(c roster.Column) bool { return c.Name() == warning.Column })
		if warning.Code == roster.CodeValueUnread && at >= 0 {
			field := columns[at].Field
			columns = slices.DeleteFunc(slices.Clone(columns), func(c roster.Column) bool { return c.Field == field })
		}
	}
	return columns
}
