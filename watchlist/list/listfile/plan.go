package listfile

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
)

// Outcome is what an import does with a person.
type Outcome string

// The outcomes. The node has the last word on a person who is to be added or updated: it may find the entry unchanged, or reject it.
const (
	Add       Outcome = "add"
	Update    Outcome = "update"
	Unchanged Outcome = "unchanged"
	Held      Outcome = "held"
	Rejected  Outcome = "rejected"
	LeftOut   Outcome = "left_out"
)

// CodeHeld is the code of the Problem of a line that waits for an answer.
const CodeHeld = "held"

// Step is one person of the plan.
type Step struct {
	// Line tells the persons of a file apart; see RowOf. Sheet is "" unless several sheets were read.
	Line  int
	Sheet string
	// Cells are the source row, and Person is what was read from it. Person is never nil.
	Cells   []string
	Person  *watchlist.Entry
	Outcome Outcome
	// IsUnchanged tells that the row's update repeats its entry, so that it need not be sent.
	IsUnchanged bool
	// Holds are the open questions about the person.
	Holds []*Hold

	// ending is the kind of ending that a closed row states, or "". A pending row may state that its measure is lifted.
	ending watchlist.EndKind
	// saysOver tells that a declined row was asked about because it says that the search is over.
	saysOver bool
	// state decides Outcome; see setState.
	state rowState
	// hasOwnCase tells that the case reference is the file's, and not one of Options.Set.
	hasOwnCase bool
	// hasDefaultFacts tells that the facts begin with those of Options.Set.
	hasDefaultFacts bool
	// isRepeat tells that an earlier line has the same person.
	isRepeat bool
	// staysOnList tells that the row keeps an entry of the file's own list.
	staysOnList bool
	// keptTexts go behind the facts, columns are those of the person's table, and stated has the fields that the file speaks of.
	keptTexts []string
	columns   []roster.Column
	stated    field.Patch
	// dangerTexts wait for applyDangers.
	dangerTexts []string
	// entryAnswer is Identity.Answer.
	entryAnswer string
	// answers are those about the row that its source may remember.
	answers []keptAnswer
	// match is the entry that a node has recognised for the row, or "".
	match watchlist.EntryID
}

// Hold is a question that holds lines back until Options.Wanted answers it.
type Hold struct {
	// ID follows from what is asked, so an answer stays right when rows move, and fits no other question.
	ID   string `json:"id"`
	Code string `json:"code"`
	// Column and Text are the file's words that raise the question, where there are any. Detail holds none of them.
	Column string `json:"column,omitempty"`
	Text   string `json:"text,omitempty"`
	Detail string `json:"detail"`
	Lines  []int  `json:"lines"`
	// Entry and EntryName are of the entry in question. With the code MaybeListed, an answer to ID updates it, and one to OtherID lists
	// the row as somebody else.
	Entry     string `json:"entry_id,omitempty"`
	EntryName string `json:"entry_name,omitempty"`
	OtherID   string `json:"other_id,omitempty"`
}

// linesPerPart is more than the rows of any sheet.
const linesPerPart = 10_000_000

// RowOf returns the row of the file in which a line stands. The two are equal, except in further sheets and in blocks side by side.
func RowOf(line int) int { return line % linesPerPart }

// numberRows gives each person of the table a line of its own.
func (l *List) numberRows() {
	type place struct {
		sheet string
		n     int
	}
	persons, parts := map[place]int{}, map[place]int{}
	for i := range l.rows {
		row := &l.rows[i]
		block := place{row.Sheet, persons[place{row.Sheet, row.Line}]}
		persons[place{row.Sheet, row.Line}]++
		if _, known := parts[block]; !known {
			parts[block], l.partSheets = len(parts), append(l.partSheets, row.Sheet)
		}
		row.Line += parts[block] * linesPerPart
		for _, findings := range [][]roster.Problem{row.Problems, row.Warnings} {
			for n := range findings {
				findings[n].Line, findings[n].Sheet = row.Line, ""
			}
		}
	}
	if len(parts) > 1 {
		slices.SortStableFunc(l.rows, func(a, b roster.Row) int { return a.Line - b.Line })
	}
}

// Locate returns problems as people read them: with the row in place of the line, and with the sheet where several were read.
func (l *List) Locate(problems []Problem) []Problem {
	problems = slices.Clone(problems)
	for i, p := range problems {
		if part := p.Line / linesPerPart; p.Line > 0 && part < len(l.partSheets) && l.partSheets[part] != "" {
			problems[i].Field = strings.TrimSuffix("sheet "+l.partSheets[part]+": "+p.Field, ": ")
		}
		problems[i].Line = RowOf(p.Line)
	}
	return problems
}

func (l *List) findStep(line int) (at int, found bool) {
	return slices.BinarySearchFunc(l.Plan, line, func(s *Step, line int) int { return s.Line - line })
}

// NameLine returns the name of a line's person, or "".
func (l *List) NameLine(line int) string {
	if at, found := l.findStep(line); found {
		return IdentityOf(l.Plan[at].Person).Name
	}
	return ""
}

// StepAt returns the step of a line, and adds it to the plan if it is not there.
func (l *List) StepAt(line int) *Step {
	if at, found := l.findStep(line); found {
		return l.Plan[at]
	}
	return l.setPerson(line, &watchlist.Entry{})
}

// setPerson is StepAt for a line whose person has been read.
func (l *List) setPerson(line int, person *watchlist.Entry) *Step {
	at, found := l.findStep(line)
	if !found {
		l.Plan = slices.Insert(l.Plan, at, &Step{Line: line, Outcome: Add})
	}
	l.Plan[at].Person = person
	return l.Plan[at]
}

// CompletePlan gives every row of a table a step whose cells stand under the numbers of Columns, for a caller that shows the file.
// That includes reported documents, and rows that wait for the answer to Question.
func (l *List) CompletePlan() {
	hasPlan := len(l.Plan) > 0
	for i := range l.rows {
		row := &l.rows[i]
		s := l.StepAt(row.Line)
		s.Sheet, s.Cells = row.Sheet, row.PlaceCells()
		if l.Question != nil {
			s.setState(stateHeld)
		}
	}
	if hasPlan || len(l.rows) == 0 {
		return
	}
	for _, p := range l.Problems {
		if p.Line > 0 {
			l.StepAt(p.Line).setState(stateFaulty)
		}
	}
}

// maxIDWords is how many words of a text make the id of its question. A digest stands for the rest.
const maxIDWords = 6

// makeHoldID returns the id of the question about a text. An id is its own id, so an answer may give either.
func makeHoldID(text string) string {
	words := cell.Words(text)
	if len(words) == 0 || len(words) > maxIDWords || len(strings.Join(words, "")) > 100 {
		start := slices.DeleteFunc(slices.Clone(words[:min(len(words), 3)]), func(word string) bool { return len(word) > 25 })
		words = append(start, fmt.Sprintf("%.4x", sha256.Sum256([]byte(cmp.Or(strings.Join(words, " "), text)))))
	}
	return strings.Join(words, "-")
}

// askOfPerson asks a question that concerns one person alone.
func (l *List) askOfPerson(s *Step, code, detail string, saysOver bool) {
	e := s.Person
	digest := sha256.Sum256(fmt.Append(nil, e.Names, e.Births, e.Documents, e.Source.ID))
	l.ask(s, Hold{ID: makeHoldID(fmt.Sprintf("%s %.4x", code, digest)), Code: code, Detail: detail}, saysOver)
}

// ask holds a step back, unless the question has its answer. saysOver tells that the words in question say that the search is over.
func (l *List) ask(s *Step, question Hold, saysOver bool) {
	if question.ID == "" {
		question.ID = makeHoldID(question.Text)
	}
	switch isWanted, isAnswered := l.findAnswer(s, &question, saysOver); {
	case isWanted || s.state.isLeftOut() || s.state.isRefused():
		return
	case isAnswered:
		s.setState(stateDeclined)
		s.saysOver = saysOver
		return
	}
	if l.holds[question.ID] == nil {
		l.holds[question.ID] = &question
	}
	s.Holds = watchlist.AppendMissing(s.Holds, l.holds[question.ID])
	if saysOver {
		s.setState(stateHeldAsOver)
	} else if !s.state.isHeld() {
		s.setState(stateHeld)
	}
}

// settlePlan makes Records, Problems and Holds agree with the steps.
func (l *List) settlePlan() {
	l.Problems = slices.DeleteFunc(l.Problems, func(p Problem) bool {
		if p.Line == 0 {
			return false
		}
		s := l.StepAt(p.Line)
		if s.state.isWritten() || s.state == stateRepeated {
			s.setState(stateFaulty)
		}
		return s.state.isLeftOut() || p.Code == CodeHeld
	})
	l.Records = slices.DeleteFunc(l.Records, func(r *Record) bool { return !l.StepAt(r.Line).state.isWritten() })
	for _, hold := range l.holds {
		hold.Lines = nil
	}
	l.Holds = nil
	for _, s := range l.Plan {
		for _, hold := range s.Holds {
			if hold.Lines = append(hold.Lines, s.Line); len(hold.Lines) == 1 {
				l.Holds = append(l.Holds, hold)
			}
			l.Problems = append(l.Problems, Problem{Line: s.Line, Field: hold.Column, Code: CodeHeld, Detail: hold.Detail})
		}
	}
	l.Holds = l.groupHolds(l.Holds)
	l.sortFindings()
}
