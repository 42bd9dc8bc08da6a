package listfile

import (
	"fmt"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

// refuseDuplicates refuses a line with the document of an earlier one, as the node would, and warns of a line that
// repeats an earlier one's name and date of birth.
func (l *List) refuseDuplicates(records []*Record) []*Record {
	holders, namesakes := map[string][]*Record{}, map[string]int{}
	return slices.DeleteFunc(records, func(r *Record) bool {
		e := &r.Entry
		for i, d := range e.Documents {
			for _, earlier := range holders[docnum.Normalise(d.Number)] {
				if slices.ContainsFunc(earlier.Entry.Documents, d.Same) && len(e.Distinct)+len(earlier.Entry.Distinct) == 0 {
					l.Problems = append(l.Problems, Problem{
						Line: r.Line, Field: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate_line",
						Detail: fmt.Sprintf("line %d has the same document: merge the two lines, or correct the number", earlier.Line),
					})
					return true
				}
			}
		}
		for _, d := range e.Documents {
			if number := docnum.Normalise(d.Number); docnum.Identifies(number) {
				holders[number] = append(holders[number], r)
			}
		}
		if len(e.Names) > 0 && len(e.Births) > 0 && e.Births[0].From.Day > 0 && e.Births[0].To == (watchlist.PartialDate{}) {
			person := cell.Fold(e.Names[0].Full) + e.Births[0].From.String()
			if line, ok := namesakes[person]; ok {
				l.Warnings = append(l.Warnings, Problem{
					Line: r.Line, Field: "/names/0/full", Code: "likely_duplicate_line",
					Detail: fmt.Sprintf("line %d has the same name and date of birth: if it is one person, merge the two lines", line),
				})
			}
			namesakes[person] = r.Line
		}
		return false
	})
}
