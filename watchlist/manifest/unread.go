package manifest

import (
	"regexp"
	"strings"
	"time"
	"unicode"

	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// minAge is how many years back a date must lie to be taken for a birth, and not for the journey or a document's issue.
const minAge = 11

// The words of folded headers that the table reader does not know. The lists are model-written.
var (
	nameHeader  = regexp.MustCompile(`nom(?:s|e|es|bres?)?\b|name|naam|\bpren|given|first|apel|\bfn\b|اسم`)
	birthHeader = regexp.MustCompile(`naiss|birth|nasc|nacim|gebo|gebu|\b(?:born|nee?|dob|ddn|bday|aa|yy)\b|ميلاد|ولادة`)
	// placeHeader tells the place of birth from the date.
	placeHeader = regexp.MustCompile(`\b(?:lieu|pays|ville|place|country|city|town|local|pais|lugar)\b|geburtsort`)
	// otherHeader matches the columns about the journey, the fare and other people.
	otherHeader = regexp.MustCompile(`\b(?:port|porto|embar\w*|d[ei]s?e?m?bar\w*|destin\w*|orig\w*|provenance|depart\w*|arriv\w*|` +
		`from|to|route|trajet|transit|seat|siege|assento|cabin\w*|class\w*|ticket|billet|bilhete|pnr|booking|reserv\w*|prix|price|` +
		`tarif\w*|fare|montant|amount|preco|bag\w*|poids|weight|tel|tele\w*|phone|mobile|e?mail|contact\w*|ad+ress\w*|morada|` +
		`residence|domicile|profes\w*|profissao|occupation|rank|rating|grade|fonction|role|statut|status|type|titre|title|civilite|` +
		`obs|observ\w*|remar\w*|comment\w*|notes?|signature|ship|vessel|navire|navio|vol|flight|voo|vehic\w*|compagnie|company|` +
		`agen\w*|hotel|chauffeur|driver|pere|mere|father|mother|pai|mae|kin|issue\w*|deliv\w*|emiss\w*|age|idade)\b`)
	// dateShape matches a date in a layout that the table reader may not know.
	dateShape = regexp.MustCompile(`^\d{1,4}\W*(?:\pL{3,9}|\W\d{1,2}\W)\W*\d{2,4}$`)
)

// unreadColumns finds the travellers whose name or birth stands in a column that the table reader did not use.
type unreadColumns struct {
	today time.Time
	// columns is indexed by sheet and column.
	columns map[[2]string]*unreadColumn
}

// unreadColumn is what the header and the values of an unused column suggest.
type unreadColumn struct {
	nameHeader, birthHeader, otherHeader bool
	// filled counts the cells with a value, births those with an old date, and halfNames those beside half a name.
	filled, births, halfNames int
}

// surveyUnread looks at the unused cells of all rows.
func surveyUnread(rows []roster.Row, today time.Time) *unreadColumns {
	u := &unreadColumns{today: today, columns: map[[2]string]*unreadColumn{}}
	for i := range rows {
		row := &rows[i]
		texts := row.Texts(roster.Unused)
		half := len(texts) > 0 && !hasBothNames(row) && (len(row.Names) == 0 || isHalfName(row.Names[0]))
		for _, text := range texts {
			key := [2]string{row.Sheet, text.Column}
			c := u.columns[key]
			if c == nil {
				c = newUnreadColumn(text.Column)
				u.columns[key] = c
			}
			if c.filled++; half {
				c.halfNames++
			}
			if len(row.Births) == 0 && !c.otherHeader && u.isOldDate(text.Value) {
				c.births++
			}
		}
	}
	return u
}

func newUnreadColumn(header string) *unreadColumn {
	header = strings.Join(cell.Words(header), " ")
	c := &unreadColumn{birthHeader: birthHeader.MatchString(header) && !placeHeader.MatchString(header)}
	c.otherHeader = !c.birthHeader && (otherHeader.MatchString(header) || placeHeader.MatchString(header))
	c.nameHeader = !c.otherHeader && nameHeader.MatchString(header)
	return c
}

// warn adds a warning for each unused cell of a row that seems to hold what the person lacks.
func (u *unreadColumns) warn(p *Person, row *roster.Row) {
	texts := row.Texts(roster.Unused)
	mayLackName := len(texts) > 0 && !hasBothNames(row) && len(row.Names) > 0
	half := mayLackName && (isHalfName(row.Names[0]) || len(row.Texts(roster.FullName)) == 0)
	for _, text := range texts {
		c := u.columns[[2]string{row.Sheet, text.Column}]
		hasDigit := strings.ContainsFunc(text.Value, unicode.IsDigit)
		switch {
		case c.otherHeader:
		case hasDigit && p.Birth.From.IsZero() &&
			(c.birthHeader || 2*c.births > c.filled || len(text.Value) > 4 && u.isOldDate(text.Value)):
			p.warn(warnColumnUnread(FieldBirth, text.Column, row.Line))
		case !hasDigit && mayLackName && len(text.Value) > 1 && (half || c.nameHeader || 2*c.halfNames > c.filled):
			p.warn(warnColumnUnread(FieldName, text.Column, row.Line))
		}
	}
	for _, text := range row.Texts(roster.BirthPlace) {
		if p.Birth.From.IsZero() && u.isOldDate(text.Value) {
			p.warn(warnColumnUnread(FieldBirth, text.Column, row.Line))
		}
	}
}

// hasBothNames reports whether a row has given names and a surname in cells of their own.
func hasBothNames(row *roster.Row) bool {
	return len(row.Texts(roster.Given)) > 0 && len(row.Texts(roster.Surname)) > 0
}

// isOldDate reports whether a text may be the date of birth of somebody who is no small child.
func (u *unreadColumns) isOldDate(text string) bool {
	if len(text) < 4 || !strings.ContainsFunc(text, unicode.IsDigit) {
		return false
	}
	for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst, cell.YearFirst} {
		if births, _, _ := (cell.Dates{Order: order, Today: u.today}).ReadBirths(text); len(births) > 0 {
			return births[0].From.Year <= u.today.Year()-minAge
		}
	}
	return dateShape.MatchString(text)
}
