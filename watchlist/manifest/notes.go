package manifest

import (
	"slices"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// crewWords name those who travel and are often written outside the table. The list is model-written.
const crewWords = `chauffeur|conduct(?:eur|rice|or)|condutor|conduit par|driven by|apprenti|convoyeur|receveur|driver|motorista|ajudante|` +
	`capitaine|captain|capitão|comm?andante?|master|skipper|piroguier|(?:co)?pilot[eo]?|mate|matelot|m[ée]canicien|guide|` +
	`accompagnateur|[ée]quipage|crew|السائق`

var (
	// crewLabel matches a role with what parts it from the name.
	crewLabel = lazyregexp.New(`(?i)(?:^|[^\pL])(?:` + crewWords + `)s?(?:(?:['’]s)? name| d[eou] \pL+| ?\d| \pL+ ?:)?` +
		`(?:[\s:=,;–-]+|$)`)
	crewHeader = lazyregexp.New(`(?i)^(?:nom du |name of |nome do )?(?:` + crewWords + `)(?:(?:['’]s)? name)?$`)
	// nextLabel matches the label of something else in the same line, as in "Aly SY Plaque : DK-4471".
	nextLabel = lazyregexp.New(`[ ,]+(\pL+ ?:)`)
)

// addNotedPersons adds the travellers who are named outside the rows of the table, such as the driver in its title. It returns the lines
// that remain skipped.
func (m *Manifest) addNotedPersons(list *roster.List, opt Options) []roster.Problem {
	type place struct {
		sheet string
		line  int
	}
	isRead := map[place]bool{}
	for _, note := range slices.Concat(list.Notes, listCrewCells(list.Rows)) {
		for _, p := range readNote(note, opt) {
			isRead[place{note.Sheet, note.Line}] = true
			if !slices.ContainsFunc(m.Persons, p.addsNothingTo) {
				m.Persons = append(m.Persons, p)
			}
		}
		if len(m.Persons) > MaxPersons {
			break // The caller refuses the file.
		}
	}
	return slices.DeleteFunc(slices.Clone(list.Skipped), func(p roster.Problem) bool { return isRead[place{p.Sheet, p.Line}] })
}

// addsNothingTo reports whether a person is only the name of another, as the master is who signs the list of the crew.
func (p *Person) addsNothingTo(other Person) bool {
	isBare := len(p.Names) == 1 && len(p.Documents) == 0 && p.Birth.From.IsZero()
	return isBare && len(other.Names) > 0 && strings.EqualFold(p.Names[0].Full, other.Names[0].Full)
}

// listCrewCells returns a note for each different name in a column such as "Chauffeur".
func listCrewCells(rows []roster.Row) (notes []roster.Note) {
	seen := map[string]bool{}
	for i := range rows {
		for _, text := range rows[i].Texts(roster.Unused) {
			if !seen[text.Value] && crewHeader.MatchString(text.Column) && capitalisedWords.MatchString(text.Value) {
				seen[text.Value] = true
				notes = append(notes, roster.Note{Sheet: rows[i].Sheet, Line: rows[i].Line, Cells: []string{text.Column, text.Value}})
			}
		}
	}
	return notes
}

// readNote returns the travellers of a line that is no row of the table.
func readNote(note roster.Note, opt Options) (persons []Person) {
	text := strings.Join(note.Cells, ", ")
	if saysReplaced(text) {
		return nil // listReplacementNotes reports it.
	}
	labels := crewLabel.FindAllString(text, maxNames)
	for i, part := range crewLabel.Split(text, maxNames+1) {
		typed := parseTypedLine(nextLabel.ReplaceAllString(part, ", $1"), opt.Today)
		typed.numbers = listDocumentNumbers(part, opt.Today)
		if i > 0 && isCrewName(labels[i-1], typed.name) {
			p := readNotedPerson(note, typed, opt)
			p.Role = RoleCrew
			persons = append(persons, p)
		} else if mentionsPerson(part, opt.Today) {
			typed.name = capitalisedWords.FindString(strings.ReplaceAll(part, ",", ""))
			p := readNotedPerson(note, typed, opt)
			p.warn(warnDoubtfulRow(note.Line))
			persons = append(persons, p)
		}
	}
	return persons
}

// listDocumentNumbers returns the numbers of documents in a text as one cell, without those of the vehicle.
func listDocumentNumbers(text string, today time.Time) string {
	mentions := cell.FindMentions("", text, today)
	var numbers []string
	for _, n := range findNumbers(text) {
		if slices.ContainsFunc(mentions, func(m cell.Mention) bool { return strings.Contains(n.number, m.Value) }) {
			numbers = append(numbers, n.number)
		}
	}
	return strings.Join(numbers, " / ")
}

// isCrewName reports whether the words behind a role name somebody, unlike those of "Crew List" and "Master or agent".
func isCrewName(label, name string) bool {
	folded := cell.Fold(name)
	if cell.Empty(name) || !nameWord.MatchString(name) || titleLine.MatchString(folded) || formWord.MatchString(folded) {
		return false
	}
	return strings.Contains(label, ":") || capitalisedWords.MatchString(name) && isCapitalised(strings.Fields(name)[0])
}

// formWord matches the folded beginning of what a form prints behind a role.
var formWord = lazyregexp.New(`^(?:and|or|et|ou|of|authori[sz]ed|signature|members?)\b`)

// mentionsPerson reports whether a text has a birth or a document's number. A bare number may be the vehicle's, unless a name is near.
func mentionsPerson(text string, today time.Time) bool {
	hasName := personInRemark.MatchString(": " + strings.ReplaceAll(text, ",", ""))
	for piece := range strings.SplitSeq(text, ", ") {
		if hasName && len(cell.FindMentions("", piece, today)) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(cell.FindMentions("", text, today), func(m cell.Mention) bool { return m.IsLabelled })
}

// readNotedPerson reads a part of a note like a line of a typed manifest.
func readNotedPerson(note roster.Note, typed typedLine, opt Options) Person {
	rows := []sheet.Row{{Cells: typedHeaders}, {Line: note.Line, Cells: []string{typed.name, typed.birth, typed.numbers, ""}}}
	list, err := roster.ReadBook(&sheet.Book{Format: "csv", Sheets: []sheet.Sheet{{Rows: rows}}}, opt.makeTableOptions())
	p := Person{Line: note.Line}
	if err == nil && len(list.Rows) > 0 {
		p = convertRow(&list.Rows[0], mapFields(list.Columns), opt.Today.Year())
	}
	if len(p.Names) > 0 && isHalfName(p.Names[0]) {
		p.warn(warnHalfName(note.Line))
	}
	p.Sheet = note.Sheet
	p.warnOfMissingName()
	return p
}
