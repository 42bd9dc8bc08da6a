package listfile

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/roster"
)

// headcount matches a number of persons, which says nothing about any of them.
var headcount = lazyregexp.New(`^\d{1,3}$`)

// IsKept reports whether a column fits no field, and its cells are kept among the entries' facts.
func (l *List) IsKept(c roster.Column) bool { return c.Field == roster.Unused && l.kept[c.Name()] }

// chooseKeptColumns decides which unread columns go into the facts: all but those that the caller leaves out, those that name
// victims, and those for which the law gives an entry no place.
func (l *List) chooseKeptColumns(kinds map[string]wanted.Column) {
	l.kept = map[string]bool{}
	hasWords := map[string]bool{}
	for i := range l.rows {
		for _, text := range l.rows[i].Texts(roster.Unused) {
			if kinds[text.Column] == wanted.Victims && !headcount.MatchString(text.Value) {
				hasWords[text.Column] = true
			}
		}
	}
	for _, c := range l.Columns {
		switch name := c.Name(); {
		case c.Field != roster.Unused || c.IsLeftOut() || isReasonColumn(c.Header):
		case kinds[name] == wanted.Sensitive || hasWords[name]:
			l.Warnings = append(l.Warnings, Problem{Field: name, Code: "column_withheld", Detail: "it seems to hold victims, witnesses, " +
				"ethnicity, religion, politics or health, and is not stored: if it holds none, read it as facts"})
		default:
			l.kept[name] = true
		}
	}
}

// listKeptTexts returns what a row says beyond the entry's fields, each text behind its header. unread has the cells of roles
// and statuses that are none of the watchlist's terms.
func (l *List) listKeptTexts(row *roster.Row, unread []roster.Text) (lines []string) {
	unused := slices.DeleteFunc(row.Texts(roster.Unused), func(text roster.Text) bool { return !l.kept[text.Column] })
	// The action is kept as the file words it, also where Options.Values has said what it means.
	for i, c := range row.Columns() {
		if c.Field == roster.Action && i < len(row.Cells) {
			if action, _ := cell.Actions.Read(row.Cells[i]); !cell.Empty(row.Cells[i]) && cell.Fold(row.Cells[i]) != string(action) {
				unread = append(unread, roster.Text{Column: c.Name(), Value: row.Cells[i]})
			}
		}
	}
	for _, text := range slices.Concat(row.Texts(roster.PersonID), unread, row.Remarks, unused) {
		line := strings.Join(strings.Fields(text.Value), " ")
		if text.Column != "" && !strings.HasPrefix(text.Column, "column ") {
			line = text.Column + " : " + line
		}
		lines = append(lines, strings.Map(dropControl, line))
	}
	return lines
}

// dropControl removes the invisible characters that come with pasted text, for which a node would reject the whole person.
func dropControl(r rune) rune {
	if unicode.In(r, unicode.Cc, unicode.Bidi_Control) {
		return -1
	}
	return r
}
