package listfile

import (
	"slices"
	"strings"

	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// maxWordBytes is the length of the longest cell that is offered for Options.Values.
const maxWordBytes = 200

// FindUnknownWord returns the cell that a problem is about, if Options.Values can solve the problem: the cell holds an
// unknown term or an ambiguous country. It returns "" for other problems, and where several columns have the problem's header.
func (l *List) FindUnknownWord(p Problem) string {
	if p.Code != cell.CodeCountryAmbiguous && !strings.HasSuffix(p.Code, "_unknown") {
		return ""
	}
	at, ok := slices.BinarySearchFunc(l.rows, p.Line, func(row roster.Row, line int) int { return row.Line - line })
	if !ok {
		return ""
	}
	var found []string
	for i, header := range l.rows[at].Headers() {
		if column := (roster.Column{Index: i + 1, Header: header}); column.Name() == p.Field && i < len(l.rows[at].Cells) {
			found = append(found, l.rows[at].Cells[i])
		}
	}
	if len(found) != 1 || len(found[0]) > maxWordBytes {
		return ""
	}
	return found[0]
}
