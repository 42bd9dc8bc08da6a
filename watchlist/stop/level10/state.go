package level10

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// StateOf returns the state of a record.
func StateOf(a *watchlist.Adjudication) lifecycle.State {
	inForce := a.Ended == ""
	switch {
	case inForce && a.Status == watchlist.VerdictPossible:
		return findOpenState(a)
	case hasLeft(a), a.Status == watchlist.VerdictInconclusive && len(a.Steps) == 0: // Nobody is stopped without a verdict.
		return lifecycle.Closed
	case isDismissed(a) && !isInCustody(a):
		return lifecycle.Dismissed
	case isDismissed(a):
		return findReleaseState(a)
	case inForce:
		return findHitState(a)
	}
	return findEndedState(a)
}

func findOpenState(a *watchlist.Adjudication) lifecycle.State {
	switch {
	case len(a.Steps) == 0:
		return lifecycle.Unreferred
	case a.Awaits:
		return lifecycle.Awaiting
	case a.VoidedAt != 0:
		return lifecycle.Voided
	}
	return lifecycle.Referred
}

func findHitState(a *watchlist.Adjudication) lifecycle.State {
	switch last := findLastFollowUp(a); {
	case isInCustody(a) && !allowsArrest(a) && !last.OwnerAgreed:
		return lifecycle.Unsettled
	case last.Measure == watchlist.MeasureHandedOver:
		return lifecycle.HandedOver
	}
	return lifecycle.Hit
}

func findEndedState(a *watchlist.Adjudication) lifecycle.State {
	last := findLastFollowUp(a)
	// An alert that had ended before the cluster heard of this hit may have been executed on somebody else.
	isKnownHit := a.Status == watchlist.VerdictConfirmed && a.Conflict != watchlist.ConflictEnded
	isExecuted := a.EndKind == watchlist.EndExecuted && isKnownHit && allowsArrest(a)
	ownerAgreed := last.OwnerAgreed && last.At >= a.EndedAt
	switch {
	case freesEverybody(a.EndKind):
		return findReleaseState(a)
	case !IsHeld(a) && a.EndKind != watchlist.EndMerged: // A merged alert goes on, in an entry that this list lacks.
		return findReleaseState(a)
	case last.Measure == watchlist.MeasureHandedOver && (isExecuted || ownerAgreed):
		return lifecycle.HandedOver
	case isExecuted:
		return lifecycle.Executed
	}
	return lifecycle.Unsettled
}

func freesEverybody(kind watchlist.EndKind) bool {
	return kind == watchlist.EndLifted || kind == watchlist.EndMistaken
}

func findReleaseState(a *watchlist.Adjudication) lifecycle.State {
	if a.OtherLead {
		return lifecycle.Superseded
	}
	return lifecycle.Ended
}

// isDismissed reports whether a person, and not the end of the alert, has closed the record without a hit.
func isDismissed(a *watchlist.Adjudication) bool {
	return a.Status == watchlist.VerdictNotSamePerson || (a.Status == watchlist.VerdictInconclusive && a.Ended == "")
}

// IsHeld reports whether somebody is in custody on the record, or is kept at the post on a hit that two people have confirmed.
func IsHeld(a *watchlist.Adjudication) bool {
	isStopped := a.Status == watchlist.VerdictConfirmed && !a.Document && !a.Single() && findAction(a).NeedsTwo() && !hasLeft(a)
	return isStopped || isInCustody(a)
}

// KeepsTraveller reports whether the record is a reason not to let its traveller go. A discreet check never is.
func KeepsTraveller(a *watchlist.Adjudication) bool {
	if findAction(a) == watchlist.ActionDiscreetCheck && !isInCustody(a) {
		return false
	}
	switch StateOf(a) {
	case lifecycle.Referred, lifecycle.Awaiting, lifecycle.Voided, lifecycle.Unsettled:
		return len(a.Steps) > 0
	case lifecycle.Hit, lifecycle.Executed, lifecycle.HandedOver:
		return IsHeld(a)
	}
	return false
}

// IsWatched reports whether the post must still be told when the record's entry changes or ends.
func IsWatched(a *watchlist.Adjudication, now int64) bool {
	switch StateOf(a) {
	case lifecycle.Unreferred, lifecycle.Referred, lifecycle.Awaiting, lifecycle.Voided:
		return true
	case lifecycle.Hit, lifecycle.Unsettled, lifecycle.HandedOver:
		return now < a.ChangedAt+watchlist.WatchHit
	}
	return false
}

// findAction returns what the record's entry asked for last, or "" if that was never known.
func findAction(a *watchlist.Adjudication) watchlist.Action { return cmp.Or(a.ActionNow, a.Action) }

// HasOtherLead reports whether another of the records of one search keeps the traveller of a.
func HasOtherLead(a *watchlist.Adjudication, ofSearch []*watchlist.Adjudication) bool {
	return slices.ContainsFunc(ofSearch, func(other *watchlist.Adjudication) bool { return other.ID != a.ID && KeepsTraveller(other) })
}
