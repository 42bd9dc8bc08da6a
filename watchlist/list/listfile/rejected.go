package listfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// orderHints are what the table reader understands, in a header, as the order of its dates.
var orderHints = map[cell.Order]string{cell.DayFirst: " (dd/mm/yyyy)", cell.MonthFirst: " (mm/dd/yyyy)", cell.YearFirst: " (yy/mm/dd)"}

// RejectedRows returns a workbook (xlsx) of the rows that have problems, with their line and reasons in two more columns.
// Once corrected, it can be imported as it is. It is nil for a file that is no table, and where no row has a problem.
func (l *List) RejectedRows(problems []Problem) ([]byte, error) {
	reasons := map[int][]string{}
	for _, p := range problems {
		reasons[p.Line] = append(reasons[p.Line], Problem{Field: p.Field, Detail: p.Detail}.Error())
	}
	// Without the titles above them, these rows would pass for wanted persons.
	for _, s := range l.Plan {
		if s.state.isRefused() || s.state.isLeftOut() || s.state.isHeld() {
			delete(reasons, s.Line)
		}
	}
	var rows []sheet.Row
	if l.exported != nil {
		rows = l.listRejectedExportRows(reasons)
	}
	var above []string
	for i := range l.rows {
		row := &l.rows[i]
		if reasons[row.Line] == nil {
			continue
		}
		headers := row.Headers()
		if !slices.Equal(headers, above) {
			above = slices.Clone(headers)
			rows = append(rows, sheet.Row{Cells: append(addOrderHints(headers, row.Columns()), l.nameReasonColumns()...)})
		}
		// The cells of a row that has too many stand behind the reason, where they shift nothing.
		for part := range row.AllRows() {
			cells := append(slices.Clone(part.Cells), make([]string, max(0, len(headers)-len(part.Cells)))...)
			cells = slices.Insert(cells, len(headers), l.formatOrigin(part.Line), strings.Join(reasons[row.Line], "\n"))
			rows = append(rows, sheet.Row{Cells: cells, Pictures: part.Pictures})
		}
	}
	if rows == nil {
		return nil, nil
	}
	return sheet.WriteXLSX(rows)
}

// originSeparator stands between the row and the list in the column that says where a rejected row comes from.
const originSeparator = " · "

// formatOrigin says where a rejected row comes from. Its person is not listed yet, so nothing else would tell its list.
func (l *List) formatOrigin(line int) string {
	return strings.TrimSuffix(strconv.Itoa(RowOf(line))+originSeparator+l.source, originSeparator)
}

// readOrigins returns the list and the rows from which a file of rejected rows comes.
func (l *List) readOrigins() (source string, rows map[int]bool) {
	rows = map[int]bool{}
	note := func(headers, cells []string) {
		for i, text := range cells[:min(len(cells), len(headers))] {
			if !isReasonColumn(headers[i]) {
				continue
			}
			number, list, _ := strings.Cut(text, originSeparator)
			if row, err := strconv.Atoi(number); err == nil {
				source, rows[row] = cmp.Or(list, source), true
			}
		}
	}
	if l.exported != nil {
		for _, row := range l.exported.Body {
			note(l.exported.Headers, row.Cells)
		}
	} else if l.IsExcerpt() {
		for i := range l.rows {
			note(l.rows[i].Headers(), l.rows[i].Cells)
		}
	}
	return source, rows
}

// addOrderHints notes the order of day and month in the headers: the rejected rows alone may not show it.
func addOrderHints(headers []string, columns []roster.Column) []string {
	for i, c := range columns {
		if c.OrderBy != "header" && c.Field != roster.Unused {
			headers[i] += orderHints[c.Order]
		}
	}
	return headers
}

var reasonColumns = map[string][]string{
	"fr": {"Ligne d'origine", "Cause du rejet"}, "pt": {"Linha de origem", "Causa da rejeição"}, "en": {"Source line", "Why rejected"},
}

func (l *List) nameReasonColumns() []string {
	return orList(reasonColumns[l.Language], reasonColumns["en"])
}

// isReasonColumn reports whether a header is one that RejectedRows adds.
func isReasonColumn(header string) bool {
	return slices.Contains(slices.Concat(reasonColumns["fr"], reasonColumns["pt"], reasonColumns["en"]), header)
}

// listRejectedExportRows returns the headers and the rows that have reasons, with their reasons in one more column.
func (l *List) listRejectedExportRows(reasons map[int][]string) (rows []sheet.Row) {
	headers := l.exported.Headers
	for _, row := range l.exported.Body {
		if reasons[row.Line] == nil {
			continue
		}
		if rows == nil {
			rows = []sheet.Row{{Cells: slices.Concat(headers, l.nameReasonColumns())}}
		}
		cells := slices.Concat(row.Cells, make([]string, max(0, len(headers)-len(row.Cells))))
		cells = slices.Insert(cells, len(headers), strconv.Itoa(row.Line), strings.Join(reasons[row.Line], "\n"))
		rows = append(rows, sheet.Row{Cells: cells, Pictures: row.Pictures})
	}
	return rows
}
