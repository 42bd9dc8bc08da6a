package fsm

import (
	"slices"

	"vigie/watchlist"
)

// carryOverride gives a changed entry the alert override of the version before, which is nil
// for a new entry. The administrators decided on the false alerts of certain names, so the
// override, or its proposal, ends when the names change. What a command says of it never counts.
func carryOverride(e, old *watchlist.Entry) {
	e.AlertOverride = nil
	if old != nil && slices.Equal(e.Names, old.Names) {
		e.AlertOverride = old.AlertOverride
	}
}
