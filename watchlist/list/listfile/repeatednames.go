package listfile

import (
	"maps"
	"slices"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/roster"
)

const (
	// minRepeatedPersons is the fewest persons among whom shared names mean anything.
	minRepeatedPersons = 4
	// fewNames is the most names that are suspect merely because their bearers' births differ. A long list is full of namesakes.
	fewNames = 6
)

var nameShape = lazyregexp.New(`^\p{Lu}[\pL'’.,-]*( \p{Lu}[\pL'’.-]*){1,5}$`)

// findRepeatedNames returns the question about a column of names that has a few values for many persons, as one of categories has.
// It returns nil for any other table, and if the caller has said where the names are.
func (l *List) findRepeatedNames(opt *Options) *Hold {
	at := slices.IndexFunc(l.Columns, func(c roster.Column) bool { return c.Field == roster.FullName })
	if at < 0 || slices.Contains(slices.Collect(maps.Values(opt.Columns)), roster.FullName) {
		return nil
	}
	names, unreadNames, births := map[string]bool{}, map[string]bool{}, map[watchlist.PartialDate]bool{}
	for i := range l.rows {
		if row := &l.rows[i]; len(row.Names) > 0 {
			names[row.Names[0].Full] = true
			unreadNames[findUnreadName(row)] = true
			if len(row.Births) > 0 {
				births[row.Births[0].From] = true
			}
		}
	}
	persons := len(unreadNames)
	if len(names) <= fewNames {
		persons = max(persons, len(births))
	}
	if persons < max(minRepeatedPersons, 2*len(names)) {
		return nil
	}
	column := l.Columns[at].Name()
	return &Hold{
		ID: makeHoldID("repeated " + column), Code: "names_repeated", Column: column, Text: column,
		Detail: "this column was read as the names, but repeats a few values for different persons: " +
			"say where the names are, as in --column 1=name --column 2=facts",
	}
}

// findUnreadName returns an unread cell of a row that looks like a name, or "".
func findUnreadName(row *roster.Row) string {
	return watchlist.FindOrZero(row.Texts(roster.Unused), func(text roster.Text) bool { return nameShape.MatchString(text.Value) }).Value
}
