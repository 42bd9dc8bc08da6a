package lifecycle

import "vigie/watchlist"

// A boat, vehicle or phone identifies nobody. Its sighting is a record with one step, which is closed at once and keeps no traveller.

// IsSighting reports whether a record is the sighting of an object.
func IsSighting(a *watchlist.Adjudication) bool { return a.Encounter.Object != "" }

// takeSighting gives a sighting its one step.
func takeSighting(a *watchlist.Adjudication, f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	if f.Step == nil || f.Encounter.Object == "" || len(a.Steps) > 0 {
		return watchlist.VerdictDecided
	}
	v := *f.Step
	v.At, v.Late, v.Void = min(v.At, now), false, false
	a.Steps, a.Status, a.DecidedAt = []watchlist.VerdictStep{v}, watchlist.VerdictInconclusive, now
	return ""
}
