package level10

import (
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// TakeVerdict adds a verdict on the revision v.Revision of the record's entry. After a refusal the record must not be stored.
func TakeVerdict(a *watchlist.Adjudication, alert lifecycle.Alert, v watchlist.VerdictStep, now int64) watchlist.VerdictRefusal {
	if len(a.Steps) >= watchlist.MaxVerdicts {
		return watchlist.VerdictTooMany
	}
	if v.Kept && a.Overtaken(v.At) {
		v.Late = true
	}
	if a.DismissedAlone() && v.Verdict == a.Status && v.Role.SecondLine() {
		a.Steps = append(a.Steps, v) // The second line agrees with the officer.
		return ""
	}
	dismisses := v.Verdict == watchlist.VerdictNotSamePerson || v.Verdict == watchlist.VerdictInconclusive
	reopens := v.Verdict == watchlist.VerdictPossible && v.Role.SecondLine() && !v.Kept && !v.Late
	if reopens && alert.Ended == "" {
		forgetEnding(a)
	}
	// A traveller who is dismissed needs no release, unless he was held.
	if !dismisses || alert.Ended == "" || IsHeld(a) {
		followAlert(a, alert, now)
	}
	if a.Ended != "" {
		return takeVerdictAfterEnd(a, alert, v, now)
	}
	if dismisses && isInCustody(a) && !v.Role.SecondLine() {
		v.Late = true // Only the second line frees a prisoner.
	}
	if reopens && a.DecidedAt != 0 {
		a.VoidedAt = 0
	}
	if (reopens || a.DecidedAt == 0) && !a.Action.NeedsTwo() && findAction(a).NeedsTwo() {
		a.Action = findAction(a)
	}
	// A traveller whom a cut-off post has dismissed is gone, and can't be compared again.
	decides := v.Verdict == watchlist.VerdictConfirmed || (dismisses && !v.Kept)
	if decides && !v.Late && a.DecidedAt == 0 && alert.Ended == "" {
		lifecycle.CheckComparison(a, alert, &v, now)
	}
	refusal := a.Take(v, now)
	Refresh(a, alert, now)
	return refusal
}

// takeVerdictAfterEnd notes a verdict that can make no hit any more.
func takeVerdictAfterEnd(a *watchlist.Adjudication, alert lifecycle.Alert, v watchlist.VerdictStep, now int64) watchlist.VerdictRefusal {
	refusal := a.TakeAfterEnd(v, now)
	if a.DecidedAt != 0 {
		a.Awaits = false
	}
	if alert.Entry != nil && len(a.Steps) == 1 {
		lifecycle.KeepCompared(a, alert)
	}
	return refusal
}
