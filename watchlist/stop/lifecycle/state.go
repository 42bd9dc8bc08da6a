package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// State is where a record stands. It follows from the record alone, which holds the facts of its stop.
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
	// Unsettled means that somebody waits or is held, and that the alert no longer says whether that is right.
	Unsettled State = "unsettled"
	// Ended gives no ground any more to keep the traveller.
	Ended State = "ended"
	// Superseded would let the traveller go, but another record of the stop keeps him.
	Superseded State = "superseded"
	// HandedOver means that another authority has taken the person over. Closed means that the traveller was released, refused or never
	// stopped, or is free again.
	HandedOver State = "handed_over"
	Closed     State = "closed"
)

// How long a release calls for attention, in milliseconds: for a traveller who was waiting, and after a hit.
const (
	releaseOpenFor int64 = 3600 * 1000
	releaseHitFor        = 72 * releaseOpenFor
)

// StateOf returns the state of a record: its ground, unless the rest of the stop goes first.
func StateOf(a *watchlist.Adjudication) State {
	ground := findGround(a)
	switch {
	case ground == Unreferred, ground == Dismissed, ground == Closed:
		return ground
	case isHandedOver(a) && ground == Ended && isInCustody(a) && !a.OtherLead:
		return Ended // The authority holds him for nothing.
	case isHandedOver(a):
		return HandedOver
	case ground == Ended && a.OtherLead, ground == Hit && findAction(a) == watchlist.ActionRefuse && a.Stop.OtherArrest:
		return Superseded
	}
	return ground
}

// findGround returns the state that a record would have if it were the only one of its stop, and nobody had been handed over.
func findGround(a *watchlist.Adjudication) State {
	switch {
	case len(a.Steps) == 0 && a.Status == watchlist.VerdictPossible:
		return Unreferred
	case len(a.Steps) == 0 && a.Status == watchlist.VerdictInconclusive: // Nobody is stopped without a verdict.
		return Closed
	case isDismissed(a) && len(a.FollowUps) == 0:
		return Dismissed
	case isGone(a):
		return Closed
	case isDismissed(a) && isInCustody(a):
		return Ended
	case isDismissed(a):
		return Dismissed
	case a.Ended != "":
		return findEndedState(a)
	case a.Status != watchlist.VerdictConfirmed:
		return findOpenState(a)
	case isInCustody(a) && !allowsArrest(a) && !watchlist.Last(a.FollowUps).OwnerAgreed && !IsInCare(a):
		return Unsettled
	}
	return Hit
}

func findOpenState(a *watchlist.Adjudication) State {
	switch {
	case a.Awaits:
		return Awaiting
	case a.VoidedAt != 0:
		return Voided
	}
	return Referred
}

func findEndedState(a *watchlist.Adjudication) State {
	// An alert that had ended before the cluster heard of this hit may have been executed on somebody else.
	isThisArrest := IsCustody(FindMeasure(a)) && !a.EndUnclear && a.Conflict != watchlist.ConflictEnded && len(a.OthersHeld) == 0
	isHit := a.Status == watchlist.VerdictConfirmed
	switch {
	case freesEverybody(a.EndKind):
		return Ended
	case a.EndKind == watchlist.EndExecuted && isHit && isThisArrest && allowsArrest(a):
		return Executed
	case IsHeld(a), a.Status == watchlist.VerdictPossible, isHit && a.EndKind == watchlist.EndMerged:
		return Unsettled
	case a.EndKind == watchlist.EndExecuted && callsBack(a): // The owner may think that this post has him.
		return Unsettled
	}
	return Ended
}

// isEndOpen reports whether the end of a record's alert leaves open if an unconfirmed traveller is wanted. The comparison then goes on.
func isEndOpen(a *watchlist.Adjudication) bool {
	switch {
	case freesEverybody(a.EndKind):
		return false
	case a.Document:
		return a.Block == watchlist.BlockAwaited
	case isInCustody(a), a.EndKind == watchlist.EndMerged: // A merged alert goes on, in an entry that this list lacks.
		return true
	case a.EndKind == watchlist.EndExecuted:
		return allowsArrest(a)
	}
	return a.Local.EndInDoubt && findAction(a).NeedsTwo()
}

func freesEverybody(kind watchlist.EndKind) bool {
	return kind == watchlist.EndLifted || kind == watchlist.EndMistaken
}

// isDismissed reports whether a verdict, and not a release or the end of the alert, has closed the record without a hit.
func isDismissed(a *watchlist.Adjudication) bool {
	if a.Status != watchlist.VerdictInconclusive {
		return a.Status == watchlist.VerdictNotSamePerson
	}
	return slices.ContainsFunc(a.Steps[a.Round:], func(s watchlist.VerdictStep) bool { return s.Verdict == a.Status && !s.Late && !s.Void })
}

// isUndecided reports whether people have neither made a hit of the record nor dismissed it.
func isUndecided(a *watchlist.Adjudication) bool {
	return a.Status != watchlist.VerdictConfirmed && !isDismissed(a)
}

// IsHeld reports whether somebody is in custody on the record, or is kept at the post on a hit that two people have confirmed.
func IsHeld(a *watchlist.Adjudication) bool {
	isStopped := a.Status == watchlist.VerdictConfirmed && !a.Document && !a.Single() && findAction(a).NeedsTwo() && !isGone(a)
	return isStopped || isInCustody(a)
}

// KeepsTraveller reports whether the record is a reason not to let its traveller go. A discreet check never is.
func KeepsTraveller(a *watchlist.Adjudication) bool {
	if findAction(a) == watchlist.ActionDiscreetCheck && !isInCustody(a) {
		return false
	}
	if isHandedOver(a) && !isInCustody(a) && !allowsArrest(a) {
		return false
	}
	switch findGround(a) {
	case Referred, Awaiting, Voided, Unsettled:
		return true
	case Hit, Executed:
		return IsHeld(a)
	}
	return false
}

func keepsForArrest(a *watchlist.Adjudication) bool {
	return KeepsTraveller(a) && (allowsArrest(a) || isInCustody(a))
}

// IsAtPost reports whether the record keeps its traveller, and no other authority has taken over yet.
func IsAtPost(a *watchlist.Adjudication) bool { return KeepsTraveller(a) && StateOf(a) != HandedOver }

// IsFinished reports whether the record was dismissed or its traveller has left. No change of its alert then keeps anybody.
func IsFinished(a *watchlist.Adjudication) bool {
	state := StateOf(a)
	return state == Dismissed || state == Closed
}

// IsWatched reports whether the post must still be told when the record's entry changes or ends.
func IsWatched(a *watchlist.Adjudication, now int64) bool {
	switch StateOf(a) {
	case Unreferred, Referred, Awaiting, Voided:
		return true
	case Dismissed, Closed:
		return false
	case Ended:
		return now < max(a.EndedAt, a.ChangedAt)+findReleaseTerm(a)
	}
	return now < a.ChangedAt+watchlist.WatchHit
}

// findReleaseTerm returns after how many milliseconds a traveller is taken to have left, if nobody records his release.
func findReleaseTerm(a *watchlist.Adjudication) int64 {
	switch {
	case IsCustody(FindMeasure(a)):
		return watchlist.WatchHit
	case a.Status == watchlist.VerdictConfirmed:
		return releaseHitFor
	}
	return releaseOpenFor
}

// findAction returns what the record's entry asked for last, or "" if that was never known.
func findAction(a *watchlist.Adjudication) watchlist.Action { return cmp.Or(a.ActionNow, a.Action) }
