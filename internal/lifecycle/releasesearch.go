package lifecycle

import "vigie/watchlist"

// AwaitsSearch reports whether a held person's release waits for his papers to be searched again.
func AwaitsSearch(a *watchlist.Adjudication) bool {
	return a.Stop.ID != "" && !a.Stop.Searched && IsHeld(a) && StateOf(a) == Ended
}
