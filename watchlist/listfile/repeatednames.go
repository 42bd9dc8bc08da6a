package listfile

import (
	"maps"
	"regexp"
	"slices"

	"vigie/watchlist/roster"
)

// minRepeatedPersons is the fewest persons among whom shared names mean anything.
const minRepeatedPersons = 4

var nameShape = regexp.MustCompile(`^\p{Lu}[\pL'’.,-]*( \p{Lu}[\pL'’.-]*){1,5}$`)

// findRepeatedNames returns the question about a column of names that has a few values for many persons, as one of categories has.
// It returns nil for any other table, and if the caller has said where the names are.
func (l *List) findRepeatedNames(opt *Options) *Hold {
	at := slices.IndexFunc(l.Columns, func(c roster.Column) bool { return c.Field == roster.FullName })
	if at < 0 || slices.Contains(slices.Collect(maps.Values(opt.Columns)), roster.FullName) {
		return nil
	}
	names, persons := map[string]bool{}, map[[2]string]bool{}
	for i := range l.rows {
		if row := &l.rows[i]; len(row.Names) > 0 {
			names[row.Names[0].Full] = true
			persons[[2]string{row.Names[0].Full, findDistinction(row)}] = true
		}
	}
	if len(persons) < max(minRepeatedPersons, 2*len(names)) {
		return nil
	}
	column := l.Columns[at].Name()
	return &Hold{
		ID: makeHoldID("repeated " + column), Code: "names_repeated", Column: column, Text: column,
		Detail: "this column was read as the names, but repeats a few values for different persons: " +
			"say where the names are, as in --column 1=name --column 2=facts",
	}
}

// findDistinction returns what tells a row's person from others of that name: the birth, or else an unread cell that looks like a name.
func findDistinction(row *roster.Row) string {
	if len(row.Births) > 0 {
		return row.Births[0].From.String()
	}
	for _, text := range row.Texts(roster.Unused) {
		if nameShape.MatchString(text.Value) {
			return text.Value
		}
	}
	return ""
}
