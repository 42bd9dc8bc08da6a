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

// The codes of the warnings about a line that is surely, or perhaps, another warrant for the person of an earlier line.
const (
	codeLinkedLine    = "linked_line"
	codeOtherCaseLine = "other_case_line"
)

const offerOfLink = "both are listed; if they are one person, link them with 'vigie entry link'"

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

// refuseDuplicates takes out the lines that repeat an earlier one, holds those that may, and refuses a line with the document and case
// of an earlier one, as the node would.
func (l *List) refuseDuplicates(records []*Record) []*Record {
	holders, namesakes, closed := map[string][]*Record{}, map[string][]*Record{}, map[string][]*Step{}
	for _, s := range l.Plan {
		if s.state.isRefused() || s.state == stateHeldAsOver {
			key := makePersonKey(s.Person)
			closed[key] = append(closed[key], s)
		}
	}
	return slices.DeleteFunc(records, func(r *Record) bool {
		e, s, key := &r.Entry, l.StepAt(r.Line), makePersonKey(&r.Entry)
		at := slices.IndexFunc(closed[key], func(other *Step) bool { return !differInCase(s, other) })
		if at >= 0 && key != "" && s.state != stateHeldAsOver {
			line := closed[key][at].Line
			l.askOfPerson(s, "contradicted", fmt.Sprintf("line %d says that a person of this name and birth is not wanted", RowOf(line)),
				false)
		}
		if s.state != stateNew || l.dropRepeat(s, r, namesakes[key]) {
			return true
		}
		var warrant *Record
		for i, d := range e.Documents {
			for _, earlier := range holders[docnum.Normalise(d.Number)] {
				switch {
				case !slices.ContainsFunc(earlier.Entry.Documents, d.Same) || len(e.Distinct)+len(earlier.Entry.Distinct) > 0:
				case differInCase(s, l.StepAt(earlier.Line)):
					if warrant == nil || e.IsSurelySamePerson(&earlier.Entry) {
						warrant = earlier
					}
				default:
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
		if warrant != nil {
			l.warnOfWarrant(s, warrant)
		} else {
			l.reviewNamesakes(s, namesakes[key])
		}
		if s.state != stateNew {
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

// differInCase reports whether each of two rows states a case of its own.
func differInCase(a, b *Step) bool {
	return a.hasOwnCase && b.hasOwnCase && !a.Person.HasSameCase(b.Person)
}

// warnOfWarrant says whether a row is linked with an earlier row of another case.
func (l *List) warnOfWarrant(s *Step, earlier *Record) {
	code, detail := codeOtherCaseLine, "may be this person under another case: "+offerOfLink
	if s.Person.IsSurelySamePerson(&earlier.Entry) {
		code, detail = codeLinkedLine, "is this person under another case: the two warrants are linked"
	}
	l.Warnings = append(l.Warnings, Problem{Line: s.Line, Code: code, Detail: fmt.Sprintf("line %d %s", RowOf(earlier.Line), detail)})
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
	if !slices.ContainsFunc(earlier, func(r *Record) bool { return !differInCase(s, l.StepAt(r.Line)) }) {
		l.warnOfWarrant(s, last)
		return
	}
	detail := fmt.Sprintf("line %d has the same name and date of birth: if it is one person, merge the two lines", RowOf(last.Line))
	if l.rows == nil || len(e.Documents) > 0 && len(last.Entry.Documents) > 0 || e.Parents != last.Entry.Parents {
		l.Warnings = append(l.Warnings, Problem{Line: s.Line, Field: "/names/0/full", Code: "likely_duplicate_line", Detail: detail})
		return
	}
	l.askOfPerson(s, "namesake", detail, false)
	s.isRepeat = s.state != stateNew
}
