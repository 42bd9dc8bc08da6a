package listfile

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

// maxNamesakes is how many earlier lines of the same name and birth a line is compared with.
const maxNamesakes = 16

// makePersonKey returns a person's name and birth in the form in which they are compared, or "" without a name.
func makePersonKey(e *watchlist.Entry) string {
	if len(e.Names) == 0 {
		return ""
	}
	words := cell.Words(e.Names[0].Full)
	slices.Sort(words)
	if len(e.Births) > 0 {
		words = append(words, e.Births[0].From.String())
	}
	return strings.Join(words, " ")
}

// refuseDuplicates takes out the lines that repeat an earlier one, holds those that may, and refuses a line with the document
// of an earlier one, as the node would.
func (l *List) refuseDuplicates(records []*Record) []*Record {
	holders, namesakes, closed := map[string][]*Record{}, map[string][]*Record{}, map[string]int{}
	for _, s := range l.Plan {
		if s.state.isRefused() || s.state == stateHeldAsOver {
			closed[makePersonKey(s.Person)] = s.Line
		}
	}
	return slices.DeleteFunc(records, func(r *Record) bool {
		e, s, key := &r.Entry, l.StepAt(r.Line), makePersonKey(&r.Entry)
		if line, ok := closed[key]; ok && key != "" && s.state != stateHeldAsOver {
			l.askOfPerson(s, "contradicted", fmt.Sprintf("line %d says that a person of this name and birth is not wanted", RowOf(line)),
				false)
		}
		if s.state != stateNew || l.dropRepeat(s, r, namesakes[key]) {
			return true
		}
		for i, d := range e.Documents {
			for _, earlier := range holders[docnum.Normalise(d.Number)] {
				if slices.ContainsFunc(earlier.Entry.Documents, d.Same) && len(e.Distinct)+len(earlier.Entry.Distinct) == 0 {
					l.Problems = append(l.Problems, Problem{
						Line: r.Line, Field: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate_line",
						Detail: fmt.Sprintf("line %d has the same document: merge the two lines, or correct the number",
							RowOf(earlier.Line)),
					})
					s.isRepeat = key == makePersonKey(&earlier.Entry)
					return true
				}
			}
		}
		if l.reviewNamesakes(s, namesakes[key]); s.state != stateNew {
			return true
		}
		for _, d := range e.Documents {
			if number := docnum.Normalise(d.Number); docnum.Identifies(number) {
				holders[number] = append(holders[number], r)
			}
		}
		if key != "" && len(namesakes[key]) < maxNamesakes {
			namesakes[key] = append(namesakes[key], r)
		}
		return false
	})
}

// dropRepeat reports whether a record says exactly what an earlier one does, and then marks its step as unchanged.
func (l *List) dropRepeat(s *Step, r *Record, earlier []*Record) bool {
	for _, first := range earlier {
		if reflect.DeepEqual([]any{first.Entry, first.Photos, first.Pictures}, []any{r.Entry, r.Photos, r.Pictures}) {
			s.setState(stateRepeated)
			s.isRepeat = true
			l.Warnings = append(l.Warnings, Problem{
				Line: r.Line, Code: "line_repeated", Detail: fmt.Sprintf("it repeats line %d, and is entered once", RowOf(first.Line)),
			})
			return true
		}
	}
	return false
}

// reviewNamesakes holds a line with the name and the day of birth of an earlier one. It only warns where ids, documents or parents
// tell the two apart.
func (l *List) reviewNamesakes(s *Step, earlier []*Record) {
	e := s.Person
	if len(earlier) == 0 || len(e.Births) == 0 || e.Births[0].From.Day == 0 || !e.Births[0].To.IsZero() {
		return
	}
	last := earlier[len(earlier)-1]
	detail := fmt.Sprintf("line %d has the same name and date of birth: if it is one person, merge the two lines", RowOf(last.Line))
	if l.rows == nil || len(e.Documents) > 0 && len(last.Entry.Documents) > 0 || e.Parents != last.Entry.Parents {
		l.Warnings = append(l.Warnings, Problem{Line: s.Line, Field: "/names/0/full", Code: "likely_duplicate_line", Detail: detail})
		return
	}
	l.askOfPerson(s, "namesake", detail, false)
	s.isRepeat = s.state != stateNew
}
