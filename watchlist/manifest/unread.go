package manifest

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// minAge is how many years back a date must lie to be taken for a birth, and not for the journey or a document's issue.
const minAge = 11

// The words of folded headers that the table reader does not know. The lists are model-written.
var (
	nameHeader  = lazyregexp.New(`nom(?:s|e|es|bres?)?\b|name|naam|\bpren|given|first|apel|\bfn\b|اسم`)
	birthHeader = lazyregexp.New(`naiss|birth|nasc|nacim|gebo|gebu|\b(?:born|nee?|dob|ddn|bday|aa|yy)\b|ميلاد|ولادة`)
	// placeHeader tells the place of birth from the date.
	placeHeader = lazyregexp.New(`\b(?:lieu|pays|ville|place|country|city|town|local|pais|lugar)\b|geburtsort`)
	// otherHeader matches the columns about the journey, the fare and other people.
	otherHeader = lazyregexp.New(`\b(?:port|porto|embar\w*|d[ei]s?e?m?bar\w*|destin\w*|orig\w*|provenance|depart\w*|arriv\w*|` +
		`from|to|route|trajet|transit|seat|siege|assento|cabin\w*|class\w*|ticket|billet|bilhete|boarding|pnr|booking|reserv\w*|` +
		`prix|price|tarif\w*|fare|montant|amount|preco|bag\w*|poids|weight|tel|tele\w*|phone|mobile|e?mail|contact\w*|ad+ress\w*|` +
		`morada|residence|domicile|profes\w*|profissao|occupation|rank|rating|grade|fonction|role|statut|status|type|titre|title|civilite|` +
		`obs|observ\w*|remar\w*|comment\w*|notes?|signature|ship|vessel|navire|navio|vol|flight|voo|vehic\w*|compagnie|company|` +
		`agen\w*|hotel|chauffeur|driver|pere|mere|father|mother|pai|mae|kin|issue\w*|deliv\w*|emiss\w*|age|idade)\b`)
	// dateShape matches a date in a layout that the table reader may not know.
	dateShape = lazyregexp.New(`^\d{1,4}\W*(?:\pL{3,9}|\W\d{1,2}\W)\W*\d{2,4}$`)
)

// unreadColumns finds the travellers whose name, birth or document stands in a column that the table reader did not use.
type unreadColumns struct {
	today time.Time
	// columns is indexed by sheet and column.
	columns map[[2]string]*unreadColumn
}

// unreadColumn is what the header and the values of an unused column suggest.
type unreadColumn struct {
	nameHeader, birthHeader, otherHeader, remarkHeader, replacementHeader bool
	kind                                                                  cell.ColumnKind
	values                                                                []string
	// halfNames counts the values that stand beside half a name.
	halfNames int
}

// surveyUnread looks at the unused cells of all rows.
func surveyUnread(rows []roster.Row, today time.Time) *unreadColumns {
	u := &unreadColumns{today: today, columns: map[[2]string]*unreadColumn{}}
	for i := range rows {
		row := &rows[i]
		texts := row.Texts(roster.Unused)
		half := len(texts) > 0 && !hasBothNames(row) && (len(row.Names) == 0 || isHalfName(row.Names[0]))
		for _, text := range texts {
			c := u.get(row.Sheet, text.Column)
			c.values = append(c.values, text.Value)
			if half {
				c.halfNames++
			}
		}
	}
	for key, c := range u.columns {
		if !c.remarkHeader { // Remarks are read one by one.
			c.kind = cell.GuessColumn(key[1], slices.Values(c.values), today)
		}
	}
	return u
}

func (u *unreadColumns) get(sheet, column string) *unreadColumn {
	key := [2]string{sheet, column}
	if u.columns[key] == nil {
		u.columns[key] = newUnreadColumn(column)
	}
	return u.columns[key]
}

// strayFields are the columns in which a document's number may stand although their header says otherwise.
var strayFields = []roster.Field{
	roster.Counter, roster.DocumentType, roster.DocumentIssuer, roster.DocumentExpiry, roster.DocumentStatus, roster.Nationality,
	roster.BirthPlace, roster.Sex, roster.FullName,
}

// addDocuments searches the document numbers that stand outside the columns whose header announces them.
func (u *unreadColumns) addDocuments(p *Person, row *roster.Row) {
	texts := slices.Clone(row.Remarks)
	for _, field := range strayFields {
		texts = append(texts, row.Texts(field)...)
	}
	for i, column := range row.Columns() {
		if column.Field != roster.Unused || i >= len(row.Cells) || cell.Empty(row.Cells[i]) {
			continue
		}
		text := roster.Text{Column: column.Name(), Value: row.Cells[i]}
		c := u.get(row.Sheet, text.Column)
		hidesNumber := !c.otherHeader && len(row.Documents) == 0 && lostNumber.MatchString(text.Value)
		if c.kind == cell.DocumentNumbers || hidesNumber {
			if p.addNumberCell(text) {
				continue
			}
		}
		texts = append(texts, text)
	}
	lacksDocument := len(p.Documents) == 0
	for _, text := range texts {
		p.addStrayNumbers(text, lacksDocument, u.today)
	}
}

func newUnreadColumn(header string) *unreadColumn {
	header = strings.Join(cell.Words(header), " ")
	c := &unreadColumn{birthHeader: birthHeader.MatchString(header) && !placeHeader.MatchString(header)}
	c.otherHeader = !c.birthHeader && (otherHeader.MatchString(header) || placeHeader.MatchString(header))
	c.nameHeader = !c.otherHeader && nameHeader.MatchString(header)
	c.remarkHeader, c.replacementHeader = remarkHeader.MatchString(header), hasReplacementWord(header)
	return c
}

// warn adds a warning for each unused cell of a row that seems to hold what the person lacks.
func (u *unreadColumns) warn(p *Person, row *roster.Row) {
	texts := row.Texts(roster.Unused)
	mayLackName := len(texts) > 0 && !hasBothNames(row) && len(row.Names) > 0
	half := mayLackName && (isHalfName(row.Names[0]) || len(row.Texts(roster.FullName)) == 0)
	for _, text := range texts {
		c := u.get(row.Sheet, text.Column)
		hasDigit := strings.ContainsFunc(text.Value, unicode.IsDigit)
		switch {
		case c.kind == cell.DocumentNumbers:
		case p.Birth.From.IsZero() && mentionsBirth(text.Value, u.today):
			p.warn(warnColumnUnread(FieldBirth, text.Column, row.Line))
		case c.otherHeader && (c.kind != cell.BirthDates || len(text.Value) <= 4): // A fare may look like a year.
		case hasDigit && p.Birth.From.IsZero() &&
			(c.birthHeader || c.kind == cell.BirthDates || len(text.Value) > 4 && isOldDate(text.Value, u.today)):
			p.warn(warnColumnUnread(FieldBirth, text.Column, row.Line))
		case !hasDigit && mayLackName && len(text.Value) > 1 && (half || c.nameHeader || 2*c.halfNames > len(c.values)):
			p.warn(warnColumnUnread(FieldName, text.Column, row.Line))
		}
	}
	for _, text := range row.Texts(roster.BirthPlace) {
		if p.Birth.From.IsZero() && isOldDate(text.Value, u.today) {
			p.warn(warnColumnUnread(FieldBirth, text.Column, row.Line))
		}
	}
}

func mentionsBirth(text string, today time.Time) bool {
	return slices.ContainsFunc(cell.FindMentions("", text, today), func(m cell.Mention) bool {
		return m.Kind == cell.BirthDates && m.IsLabelled
	})
}

// hasBothNames reports whether a row has given names and a surname in cells of their own.
func hasBothNames(row *roster.Row) bool {
	return len(row.Texts(roster.Given)) > 0 && len(row.Texts(roster.Surname)) > 0
}

// isOldDate reports whether a text may be the date of birth of somebody who is no small child.
func isOldDate(text string, today time.Time) bool {
	if countDigits(text) < 4 && !dateShape.MatchString(text) {
		return false
	}
	for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst, cell.YearFirst} {
		if births, _, err := (cell.Dates{Order: order, Today: today}).ReadBirths(text); len(births) > 0 {
			return births[0].From.Year <= today.Year()-minAge
		} else if err == cell.ErrBornToday {
			return false
		}
	}
	return dateShape.MatchString(text)
}
