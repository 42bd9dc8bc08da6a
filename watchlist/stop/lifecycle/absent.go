package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// A passenger of a manifest is referred before he arrives, and may never come.

// DidNotCome reports whether a record was closed because nobody has seen its traveller.
func DidNotCome(a *watchlist.Adjudication) bool {
	closes := func(v watchlist.VerdictStep) bool { return v.DidNotCome && !v.Late && !v.Void }
	return a.Status == watchlist.VerdictInconclusive && slices.ContainsFunc(a.Steps[a.Round:], closes)
}

// WasSeen reports whether a stop shows that its traveller has come: somebody has compared him, searched him again or taken a measure.
func (s Stop) WasSeen() bool {
	hasCompared := func(v watchlist.VerdictStep) bool { return v.Verdict == watchlist.VerdictConfirmed && !v.Void }
	return s.Has(func(a *watchlist.Adjudication) bool {
		return len(a.FollowUps) > 0 || IsJoined(a) || slices.ContainsFunc(a.Steps[a.Round:], hasCompared)
	})
}

// shareAbsence closes the other open leads of a passenger who did not come. An officer leaves those that are the second line's.
func (s Stop) shareAbsence(v watchlist.VerdictStep, now int64) {
	for _, to := range s[1:] {
		a := to.Record
		mayClose := v.Role.SecondLine() || !NeedsSecondLine(a)
		if v.DidNotCome && a.Status == watchlist.VerdictPossible && len(a.Steps) > 0 && mayClose {
			to.takeShared(v, s[0], now)
		}
	}
}
