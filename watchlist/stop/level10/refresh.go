package level10

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Refresh brings a record up to date with its alert, and reports whether that changed the record. It writes to no memory that a
// shallow copy of the record shares.
func Refresh(a *watchlist.Adjudication, alert lifecycle.Alert, now int64) bool {
	if isDismissed(a) {
		return false
	}
	old := *a
	followAlert(a, alert, now)
	return IsNews(a, &old) || a.Compared != old.Compared
}

// IsNews reports whether a post must hear of what Refresh has made of an old record. It need not hear of a new extract.
func IsNews(a, old *watchlist.Adjudication) bool {
	return a.Ended != old.Ended || a.EndKind != old.EndKind || a.MergedInto != old.MergedInto || a.ActionNow != old.ActionNow ||
		a.VoidedAt != old.VoidedAt || a.Status != old.Status || a.Awaits != old.Awaits
}

func followAlert(a *watchlist.Adjudication, alert lifecycle.Alert, now int64) {
	if alert.Unknown {
		return
	}
	if isFinal(a) {
		return
	}
	if alert.ID != "" && alert.ID != a.EntryID() {
		a.MergedInto = alert.ID
	}
	if e := alert.Entry; e != nil {
		if e.Action != findAction(a) {
			a.ActionNow = e.Action
		}
		lifecycle.KeepCompared(a, alert)
		hasNews := a.VoidedAt == 0 || len(a.Confirmations()) > 0
		if hasNews && IsWatched(a, now) && alert.Contradicts(a.Compared) {
			voidConfirmations(a, now)
		}
	}
	noteEnding(a, alert, now)
}

// isFinal reports whether the record keeps its ending whatever becomes of the entry. A post that was told to release is not told
// to hold again, unless the second line reopens the record.
func isFinal(a *watchlist.Adjudication) bool {
	if a.Ended == "" {
		return false
	}
	if a.Compared == nil && a.EndKind == "" {
		return true // The record ended before feature level 10, when every ending meant release.
	}
	state := StateOf(a)
	return state != lifecycle.Unsettled && state != lifecycle.HandedOver
}

// voidConfirmations opens the record for a new comparison. The verdicts stay on record.
func voidConfirmations(a *watchlist.Adjudication, now int64) {
	a.Steps = slices.Clone(a.Steps)
	for i := a.Round; i < len(a.Steps); i++ {
		if step := &a.Steps[i]; step.Verdict == watchlist.VerdictConfirmed && !step.Late {
			step.Void = true
		}
	}
	a.Status, a.DecidedAt, a.Awaits = watchlist.VerdictPossible, 0, false
	a.VoidedAt = now
}

// noteEnding notes that the alert has ended, or that it is in force again.
func noteEnding(a *watchlist.Adjudication, alert lifecycle.Alert, now int64) {
	if alert.Ended == "" {
		forgetEnding(a)
		return
	}
	isNewKind := alert.End.Kind != "" && alert.End.Kind != a.EndKind
	if a.Ended == "" || isNewKind {
		a.Ended, a.EndKind = alert.Ended, alert.End.Kind
		a.EndedAt = cmp.Or(a.EndedAt, now)
	}
	if a.Status == watchlist.VerdictPossible && StateOf(a) != lifecycle.Unsettled {
		closeReferral(a, now)
	}
}

func forgetEnding(a *watchlist.Adjudication) { a.Ended, a.EndKind, a.EndedAt = "", "", 0 }

func closeReferral(a *watchlist.Adjudication, now int64) {
	a.Status, a.DecidedAt, a.Awaits = watchlist.VerdictInconclusive, now, false
}

// KeepComparedUntil returns when a record must drop its extract of the entry. A hit keeps the extract for the court. Any other
// record keeps it only while a post may need the name. A record that has become part of a stop goes by the present rules.
func KeepComparedUntil(a *watchlist.Adjudication) int64 {
	switch {
	case a.Stop.ID != "":
		return lifecycle.KeepComparedUntil(a)
	case a.Status == watchlist.VerdictPossible, a.Status == watchlist.VerdictConfirmed:
		return a.KeepUntil()
	case StateOf(a) == lifecycle.Dismissed:
		return 0
	case isInCustody(a):
		return a.DecidedAt + watchlist.WatchHit
	}
	return a.DecidedAt + releaseHitFor
}

// releaseHitFor is 72 hours, in milliseconds.
const releaseHitFor int64 = 72 * 3600 * 1000
