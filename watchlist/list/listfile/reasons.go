package listfile

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/roster"
)

// reasonDate matches a date within a reason. Reasons that differ only in their dates are of one kind.
var reasonDate = lazyregexp.New(`(?i)\s*\b((le|du|depuis|on|since|em|desde) )*(\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d)\b`)

// listReasons returns a row's offences, and its cells in other columns that say why the person is sought.
func (v *reviewer) listReasons(row *roster.Row) []roster.Text {
	others := slices.DeleteFunc(v.listCells(row), func(text roster.Text) bool {
		return v.kinds[text.Column] != wanted.Reasons || cell.Empty(text.Value)
	})
	return append(others, row.Texts(roster.Offence)...)
}

// reviewReasons asks about each reason that is not known as an offence. isVouched tells that a role or heading calls the person wanted.
func (v *reviewer) reviewReasons(s *Step, row *roster.Row, isVouched bool) {
	for _, text := range v.listReasons(row) {
		meaning := v.readOffence(text.Value)
		isExcused := meaning == wanted.Unknown && isVouched
		if meaning == wanted.Neutral || isExcused {
			continue
		}
		text.Value = cmp.Or(strings.TrimSpace(reasonDate.ReplaceAllString(text.Value, "")), text.Value)
		v.ask(s, "offence", text, meaning)
	}
}
