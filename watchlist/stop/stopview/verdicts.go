package stopview

import (
	"slices"
	"strings"

	"vigie/watchlist"
)

// ListVerdicts returns a record's verdicts with its referral once. A lead goes to the second line with its traveller, and a client
// that refers each lead then says the same again.
func ListVerdicts(a *watchlist.Adjudication) []watchlist.VerdictStep {
	if len(a.Steps) < 2 || !strings.HasSuffix(a.Steps[0].ID, "/lead") {
		return a.Steps
	}
	first, second := a.Steps[0], a.Steps[1]
	saysMore := second.Note != "" || second.Splits || second.Corrected || second.FreeAgain
	if second.Verdict != watchlist.VerdictPossible || second.By != first.By || saysMore {
		return a.Steps
	}
	return slices.Concat(a.Steps[:1], a.Steps[2:])
}
