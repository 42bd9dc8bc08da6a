package roster

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

// maxPersonsOfID is how many different persons under one identifier a row is compared with. maxRowsOfPerson bounds the work too.
const (
	maxPersonsOfID  = 16
	maxRowsOfPerson = 2000
)

var doubtOwner = &cell.Error{Code: "row_of_another", Detail: "the row may be another name of a person in another row: " +
	"say which column tells the persons apart, as in --column 1=person_id"}

// ID returns the identifier that the table gives the row's person, or "".
func (r *Row) ID() string { return r.table.readID(r.Cells) }

// AllRows returns this row and the person's further ones. What those say of the identity is in this row too.
func (r *Row) AllRows() iter.Seq[*Row] {
	return func(yield func(*Row) bool) {
		if !yield(r) {
			return
		}
		for _, further := range r.further {
			if !yield(further) {
				return
			}
		}
	}
}

func (t *table) readID(cells []string) string {
	if t.idColumn < 0 || t.idColumn >= len(cells) || cell.Empty(cells[t.idColumn]) || cells[t.idColumn] == "0" {
		return ""
	}
	return cells[t.idColumn]
}

// personKey is an identifier under its subtitle, since each section of a table may count from 1.
type personKey struct {
	section *section
	id      string
}

// mergePersons makes one row of the rows of each person. rows[i] was read from records[i].
func (t *table) mergePersons(rows []Row, records []record) []Row {
	if t.idColumn < 0 && !t.columns.has(NameType) {
		if t.isPublished {
			t.doubtRenamedRows(rows)
		}
		return rows
	}
	persons := map[personKey][]*Row{}
	// The main rows come first, because a list that is sorted by name has aliases above them.
	var additions []int
	for i := range rows {
		row := &rows[i]
		key := personKey{records[i].section, row.ID()}
		if row.isAlias() || len(row.Names) == 0 {
			additions = append(additions, i)
		} else if key.id != "" && !row.joinSamePerson(persons[key]) && len(persons[key]) < maxPersonsOfID {
			persons[key] = append(persons[key], row)
		}
	}
	for _, i := range additions {
		row := &rows[i]
		key := personKey{records[i].section, row.ID()}
		if persons[key] == nil && row.isAlias() {
			key = findMainKey(key, persons)
		}
		switch owners := persons[key]; {
		case len(owners) == 1 && (row.isAlias() || t.trustsIDs):
			owners[0].absorb(row)
		case row.isAlias():
			row.addDoubt("", doubtOwner)
			if len(owners) == 0 && key.id != "" && t.hasPersonIDs {
				persons[key] = []*Row{row}
			}
		}
	}
	return slices.DeleteFunc(rows, func(row Row) bool { return row.isAbsorbed })
}

// aliasSuffix matches the last part of an alias's identifier. Its group is a letter that belongs to the part before.
var aliasSuffix = lazyregexp.New(`(?:[ ._(-]*\pL+|[ ._(-]+\d{1,2}|(\pL)\d{1,2})\)?$`)

// findMainKey returns the key of the person whose identifier an alias's extends: "7a", "7a1" and "7.2" belong to "7", and "71" does not.
func findMainKey(alias personKey, persons map[personKey][]*Row) personKey {
	key := alias
	for range 3 {
		key.id = aliasSuffix.ReplaceAllString(key.id, "$1")
		if persons[key] != nil {
			return key
		}
	}
	alias.id = cmp.Or(strings.TrimRight(strings.TrimRightFunc(alias.id, unicode.IsLetter), " .-"), alias.id)
	return alias
}

// doubtRenamedRows notes the rows with a birth that differ from an earlier row by their names alone. They are aliases, or twins.
func (t *table) doubtRenamedRows(rows []Row) {
	seen := map[string]bool{}
	for i := range rows {
		var rest strings.Builder
		for at, text := range rows[i].Cells[:min(len(rows[i].Cells), len(t.columns))] {
			if !slices.Contains(nameFields, t.columns[at].Field) {
				rest.WriteString(text + "\x00")
			}
		}
		if births := rows[i].Births; seen[rest.String()] && len(births) > 0 && births[0].From.Day > 0 {
			rows[i].addDoubt("", doubtOwner)
		}
		seen[rest.String()] = true
	}
}

func (r *Row) isAlias() bool { return r.table.hasCell(r.Cells, NameType, isAliasType) }

// joinSamePerson adds a main row to the earlier row of its identifier that is the same person, and reports whether there is one.
// A case number never joins main rows. An identifier that may be a mere count joins only rows of one name.
func (r *Row) joinSamePerson(earlier []*Row) bool {
	t := r.table
	column := &t.columns[t.idColumn]
	if !t.hasPersonIDs {
		return false
	}
	for _, first := range earlier {
		hasBirths := len(r.Births) > 0 && len(first.Births) > 0
		isSameBirth := hasBirths && r.Births[0].From == first.Births[0].From
		isOtherBirth := hasBirths && !isSameBirth
		isSameName := joinWords(r.Names[0].Full) == joinWords(first.Names[0].Full)
		if isSameName && !t.isPublished && r.hasOtherCase(first) {
			continue // Each warrant is an entry of its own.
		}
		if column.assigned || isSameName && (t.isPublished || !isOtherBirth) || t.trustsIDs && !isOtherBirth {
			first.absorb(r)
			return true
		}
		if t.trustsIDs || isSameBirth || isSameName {
			r.addDoubt("", doubtOwner)
		}
	}
	return false
}

// hasOtherCase reports whether two rows state case references, and not the same.
func (r *Row) hasOtherCase(other *Row) bool {
	own, others := r.Texts(CaseReference), other.Texts(CaseReference)
	return len(own) > 0 && len(others) > 0 && !slices.Equal(own, others)
}

// absorb adds what a further row says of the person.
func (r *Row) absorb(other *Row) {
	if len(r.further) == maxRowsOfPerson {
		other.addDoubt("", doubtOwner)
		return
	}
	other.isAbsorbed = true
	further := *other
	further.Pictures = nil
	r.further = append(r.further, &further)
	if r.table.hasCell(other.Cells, NameType, func(text string) bool { return weakType.MatchString(cell.Fold(text)) }) {
		markWeak(other.Names)
	}
	r.Names = cell.AppendNames(r.Names, other.Names...)
	for _, b := range other.Births {
		if !slices.ContainsFunc(r.Births, func(have watchlist.Birth) bool { return have.From == b.From && have.To == b.To }) {
			r.Births = append(r.Births, b)
		}
	}
	for _, d := range other.Documents {
		r.addDocument(d)
	}
	r.addNationalities(other.Nationalities)
	r.Sex, r.BirthPlace = cmp.Or(r.Sex, other.Sex), cmp.Or(r.BirthPlace, other.BirthPlace)
	r.Parents.Father = cmp.Or(r.Parents.Father, other.Parents.Father)
	r.Parents.Mother = cmp.Or(r.Parents.Mother, other.Parents.Mother)
	r.Pictures = slices.Concat(r.Pictures, other.Pictures)
	r.Hidden = r.Hidden || other.Hidden
	r.Remarks = watchlist.AppendMissing(r.Remarks, other.Remarks...)
	r.Problems = r.adoptFindings(r.Problems, other.Problems)
	r.Warnings = r.adoptFindings(r.Warnings, other.Warnings)
	r.Doubts = r.adoptFindings(r.Doubts, other.Doubts)
}

// adoptFindings adds a further row's findings under the person's line. That such a row alone identifies nobody is no fault.
func (r *Row) adoptFindings(own, others []Problem) []Problem {
	for _, p := range others {
		if p.Code != errNobody.Code {
			p.Line = r.Line
			own = watchlist.AppendMissing(own, p)
		}
	}
	return own
}

// addDocument adds a document unless the person has its number from the same issuer, or the document names no issuer.
func (r *Row) addDocument(d watchlist.Document) {
	if !slices.ContainsFunc(r.Documents, func(have watchlist.Document) bool {
		isSameNumber := docnum.Normalise(have.Number) == docnum.Normalise(d.Number)
		return isSameNumber && have.Type == d.Type && cmp.Or(d.Issuer, have.Issuer) == have.Issuer
	}) {
		r.Documents = append(r.Documents, d)
	}
}

func markWeak(names []watchlist.Name) []watchlist.Name {
	for i := range names {
		names[i].Kind = watchlist.NameWeak
	}
	return names
}
