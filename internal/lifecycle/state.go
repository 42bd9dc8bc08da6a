package lifecycle

import (
	"cmp"

	"vigie/watchlist"
)

// State is where a record stands. It follows from the record alone.
type State string

// The states of a record.
const (
	// Unreferred is a skipped lead or a discreet alert on which nobody has given a verdict.
	Unreferred State = "unreferred"
	// Referred waits for a decision, and Awaiting for a second confirmation.
	Referred State = "referred"
	Awaiting State = "awaiting"
	// Voided waits for a new comparison, because the entry describes another identity by now, or two opposite decisions have met.
	Voided State = "voided"
	// Dismissed was closed by a person, without a hit.
	Dismissed State = "dismissed"
	// Hit is confirmed, and its alert is in force.
	Hit State = "hit"
	// Executed is a hit whose alert the owner has closed as executed. The handover is still to come.
	Executed State = "executed"
	// Unsettled means that somebody is held, and that the alert no longer says whether that is right.
	Unsettled State = "unsettled"
	// Ended gives no ground any more to keep the traveller.
	Ended State = "ended"
	// Superseded has ended too, but another record of the same search keeps the traveller.
	Superseded State = "superseded"
	// HandedOver means that another authority has the person. Closed means that the traveller was released, refused or never stopped.
	HandedOver State = "handed_over"
	Closed     State = "closed"
)

// How long a release calls for attention, in milliseconds: for a traveller who was waiting, and after a hit.
const (
	releaseOpenFor int64 = 3600 * 1000
	releaseHitFor        = 72 * releaseOpenFor
)

// StateOf returns the state of a record.
func StateOf(a *watchlist.Adjudication) State {
	inForce := a.Ended == ""
	switch {
	case inForce && a.Status == watchlist.VerdictPossible:
		return findOpenState(a)
	case hasLeft(a), a.Status == watchlist.VerdictInconclusive && len(a.Steps) == 0: // Nobody is stopped without a verdict.
		return Closed
	case isDismissed(a) && !isInCustody(a):
		return Dismissed
	case isDismissed(a):
		return findReleaseState(a)
	case inForce:
		return findHitState(a)
	}
	return findEndedState(a)
}

func findOpenState(a *watchlist.Adjudication) State {
	switch {
	case len(a.Steps) == 0:
		return Unreferred
	case a.Awaits:
		return Awaiting
	case a.VoidedAt != 0:
		return Voided
	}
	return Referred
}

func findHitState(a *watchlist.Adjudication) State {
	switch last := findLastFollowUp(a); {
	case isInCustody(a) && !allowsArrest(a) && !last.OwnerAgreed:
		return Unsettled
	case last.Measure == watchlist.MeasureHandedOver:
		return HandedOver
	}
	return Hit
}

func findEndedState(a *watchlist.Adjudication) State {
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
		return HandedOver
	case isExecuted:
		return Executed
	}
	return Unsettled
}

func freesEverybody(kind watchlist.EndKind) bool {
	return kind == watchlist.EndLifted || kind == watchlist.EndMistaken
}

func findReleaseState(a *watchlist.Adjudication) State {
	if a.OtherLead {
		return Superseded
	}
	return Ended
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
	case Referred, Awaiting, Voided, Unsettled:
		return len(a.Steps) > 0
	case Hit, Executed, HandedOver:
		return IsHeld(a)
	}
	return false
}

// IsAtPost reports whether the record keeps its traveller, and no other authority has taken over yet.
func IsAtPost(a *watchlist.Adjudication) bool { return KeepsTraveller(a) && StateOf(a) != HandedOver }

// IsWatched reports whether the post must still be told when the record's entry changes or ends.
func IsWatched(a *watchlist.Adjudication, now int64) bool {
	switch StateOf(a) {
	case Unreferred, Referred, Awaiting, Voided:
		return true
	case Hit, Unsettled, HandedOver:
		return now < a.ChangedAt+watchlist.WatchHit
	}
	return false
}

// FindAttention returns why the second line must look at a record on which no referral waits, or "".
func FindAttention(a *watchlist.Adjudication, now int64) watchlist.Attention {
	releaseFor := releaseOpenFor
	if isInCustody(a) {
		releaseFor = watchlist.WatchHit
	} else if a.Status == watchlist.VerdictConfirmed {
		releaseFor = releaseHitFor
	}
	switch state := StateOf(a); {
	case state == Unreferred && a.Skipped():
		return watchlist.AttentionSkipped
	case len(a.Steps) == 0: // Nobody is stopped on a skipped lead or a discreet alert.
	case state == Unsettled && IsWatched(a, now):
		return watchlist.AttentionCallOwner
	case state == Executed && now < a.ChangedAt+watchlist.WatchHit:
		return watchlist.AttentionHandOver
	case state == Ended && now < max(a.EndedAt, a.ChangedAt)+releaseFor:
		return watchlist.AttentionRelease
	case a.Conflict != "" && a.Status != watchlist.VerdictPossible && isLastWordKept(a) && now < a.ChangedAt+releaseHitFor:
		return watchlist.AttentionConflict
	case a.DismissedAlone():
		return watchlist.AttentionDismissed
	}
	return ""
}

// isLastWordKept reports whether a record's last verdict or measure came from an outbox.
func isLastWordKept(a *watchlist.Adjudication) bool {
	step, measure := a.Steps[len(a.Steps)-1], findLastFollowUp(a)
	if measure.At >= step.At {
		return measure.ID != ""
	}
	return step.Kept
}

// Admits reports whether a record is one that a query asks for.
func Admits(q watchlist.AdjudicationQuery, a *watchlist.Adjudication) bool {
	attentionAt := q.AttentionAt
	q.AttentionAt = 0
	return q.Admits(a) && (attentionAt == 0 || FindAttention(a, attentionAt) != "")
}

// findAction returns what the record's entry asked for last, or "" if that was never known.
func findAction(a *watchlist.Adjudication) watchlist.Action { return cmp.Or(a.ActionNow, a.Action) }
