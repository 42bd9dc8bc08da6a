package exportfile

import (
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

func TestEachDecisionOfAHeaderIsRead(t *testing.T) {
	e := &watchlist.Entry{ID: "SEN-0192a3b4-c5d6-7e8f-9a0b-1c2d3e4f5a6b", Revision: 3}
	want := []watchlist.EndKind{"", watchlist.EndLifted, watchlist.EndMistaken, watchlist.EndExecuted, watchlist.EndExpired}
	for language := range headers {
		_, hint, _ := strings.Cut(strings.TrimSuffix(headers[language][colDecision], ")"), "(")
		for i, decision := range strings.Split(hint, ", ") {
			cells, header := make([]string, columns), headers[language]
			for i, value := range formatReviewRow(e) {
				cells[i], _ = value.(string)
			}
			cells[colDecision], cells[colAssessment] = decision, "Letter 12 of the prosecutor"
			s := &sheet.Sheet{Rows: []sheet.Row{{Cells: header[:]}, {Cells: cells}}}
			rows, _, _ := ReadReviewSheet(s, cell.Dates{Today: time.Unix(1_800_000_000, 0)})
			if len(rows) != 1 || rows[0].Problem != nil || rows[0].End != want[i] || rows[0].Entry != e.ID || rows[0].Revision != 3 {
				t.Errorf("%s: %+v", decision, rows)
			}
		}
	}
}

func TestSaysLifted(t *testing.T) {
	for text, want := range map[string]bool{
		"Mandat levé, personne acquittée":                true,
		"Le mandat n'a pas été levé":                     false,
		"Toujours en fuite, son complice a été acquitté": false,
		"Still at large; arrested once in 2019":          false,
	} {
		if SaysLifted(text) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}
