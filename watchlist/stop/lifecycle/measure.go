package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// Refusal says why a measure is refused. It is "" if the measure is allowed. The values are the API's codes.
type Refusal string

// The refusals of a measure.
const (
	NotConfirmed   Refusal = "not_confirmed"
	EntryEnded     Refusal = "entry_ended"
	MayHaveExpired Refusal = "may_have_expired"
	NotAllowed     Refusal = "measure_not_allowed"
)

// CheckMeasure returns why a refreshed record does not take a measure.
func CheckMeasure(a *watchlist.Adjudication, alert Alert, f watchlist.FollowUp) Refusal {
	isListed := slices.Contains(listOrderedMeasures(a, alert), f.Measure)
	lacksOwner := needsOwner(a, alert) && !f.OwnerAgreed
	switch {
	case f.IsReview():
		return checkReview(a, f)
	case f.Escaped, f.OrderedBy != "":
		return checkUnordered(a, f)
	case f.ByFirstLine && f.Measure == watchlist.MeasureReleased && !IsFreeToGo(a):
		return NotAllowed
	case isListed && !lacksOwner, f.Measure == watchlist.MeasureReleased && takesRelease(a):
		return ""
	case a.Ended != "":
		return EntryEnded
	case a.Status != watchlist.VerdictConfirmed:
		return NotConfirmed
	case isListed && alert.MayHaveExpired:
		return MayHaveExpired
	}
	return NotAllowed
}

// checkUnordered checks an escape, or a measure on somebody's word. Neither needs a hit, but the record must keep the traveller.
func checkUnordered(a *watchlist.Adjudication, f watchlist.FollowUp) Refusal {
	last := watchlist.Last(a.FollowUps)
	isRepeated := last.Measure == f.Measure && FindMeasure(a) == f.Measure && last.MeasureDetails == f.MeasureDetails
	if isRepeated || (f.Escaped && takesEscape(a)) || (!f.Escaped && TakesWord(a)) {
		return ""
	}
	return NotAllowed
}

func takesEscape(a *watchlist.Adjudication) bool { return KeepsTraveller(a) && takesRelease(a) }

// TakesWord reports whether a post that is cut off can record on a refreshed record what it did on somebody's word.
func TakesWord(a *watchlist.Adjudication) bool { return IsAtPost(a) && takesRelease(a) }

// addMeasure adds a measure to one record. It reports false for a mere repetition, which changes nothing.
func addMeasure(a *watchlist.Adjudication, f watchlist.FollowUp) bool {
	hasNewRecipient := f.Recipient != "" && f.Recipient != watchlist.Last(a.FollowUps).Recipient
	isRepeated := a.LastMeasure() == f.Measure && FindMeasure(a) == f.Measure && !hasNewRecipient
	if isRepeated && (StateOf(a) != HandedOver || !mustTellAuthority(a)) {
		return false
	}
	if f.ID != "" {
		f.AfterSteps = len(a.Steps)
	} else {
		f.OthersHeld = len(a.OthersHeld)
	}
	f.Overrules = overrulesConfirmation(a, f)
	a.FollowUps = append(slices.Clone(a.FollowUps), f)
	return true
}

// listMeasures returns the measures that a refreshed record takes.
func listMeasures(a *watchlist.Adjudication, alert Alert) []watchlist.Measure {
	measures := listOrderedMeasures(a, alert)
	if takesRelease(a) && StateOf(a) != Dismissed {
		measures = append(measures, watchlist.MeasureReleased)
	}
	return measures
}

// takesRelease reports whether the traveller's release can be recorded on this record. A release holds for the whole stop, so it
// belongs on a record with the strongest ground to keep him. Each stop has such a record.
func takesRelease(a *watchlist.Adjudication) bool {
	switch {
	case len(a.Steps) == 0 && a.Status != watchlist.VerdictConfirmed, IsFreed(a), IsSighting(a):
		return false
	case a.Stop.OtherArrest:
		return keepsForArrest(a)
	}
	return !a.OtherLead || KeepsTraveller(a)
}

// listOrderedMeasures returns the measures against the traveller that a refreshed record supports.
func listOrderedMeasures(a *watchlist.Adjudication, alert Alert) (measures []watchlist.Measure) {
	ground, action := findGround(a), findAction(a)
	switch {
	case ground == Hit && takesCare(a) && !a.OtherLead && !alert.Contradicts(a.Compared):
		return []watchlist.Measure{watchlist.MeasureHandedOver}
	case a.Status != watchlist.VerdictConfirmed, a.Single(), ground == Ended, ground == Closed && a.Ended != "", IsFreed(a):
		return nil
	case isHandedOver(a) && isInCustody(a):
		return []watchlist.Measure{watchlist.MeasureHandedOver}
	case alert.Contradicts(a.Compared):
		return nil
	}
	if allowsArrest(a) && a.Ended == "" && !isHandedOver(a) { // Nobody is arrested unless an alert in force asks for it.
		measures = append(measures, watchlist.MeasureArrested)
	}
	// Only its own node knows what a provisional entry asks for.
	mayRefuse := (action == watchlist.ActionRefuse && !isInCustody(a)) || (action == "" && a.Ended == "")
	if mayRefuse && !a.Stop.OtherArrest && !isHandedOver(a) {
		measures = append(measures, watchlist.MeasureRefused)
	}
	if allowsArrest(a) || isInCustody(a) {
		measures = append(measures, watchlist.MeasureHandedOver)
	}
	return measures
}

// takesCare reports whether a record is about a child who was sought for a check or to be located. The child may go to social services.
func takesCare(a *watchlist.Adjudication) bool {
	isExcluded := func(x watchlist.Action) bool {
		return slices.Contains([]watchlist.Action{"", watchlist.ActionArrest, watchlist.ActionRefuse, watchlist.ActionDiscreetCheck}, x)
	}
	isChild := a.Compared != nil && a.Compared.Minor(a.Encounter.At)
	return a.Reversible && isChild && !isExcluded(a.Action) && !isExcluded(findAction(a))
}

// IsInCare reports whether a record's handover gave a child into care, which is no arrest.
func IsInCare(a *watchlist.Adjudication) bool {
	isArrest := func(f watchlist.FollowUp) bool { return f.Measure == watchlist.MeasureArrested }
	return takesCare(a) && a.HadCustody() && !slices.ContainsFunc(a.FollowUps, isArrest)
}

// needsOwner reports whether each measure but the release needs the owner's word.
func needsOwner(a *watchlist.Adjudication, alert Alert) bool {
	return IsInDoubt(a) || (alert.MayHaveExpired && a.Ended == "")
}

// IsInDoubt reports whether only the owner can say if the record's alert still supports a measure.
func IsInDoubt(a *watchlist.Adjudication) bool {
	return findGround(a) == Unsettled && (!isHandedOver(a) || mustTellAuthority(a))
}

func allowsArrest(a *watchlist.Adjudication) bool {
	action := findAction(a)
	return !a.Single() && (action == watchlist.ActionArrest || action == "")
}

// IsCustody reports whether a measure leaves the person in the hands of an authority.
func IsCustody(m watchlist.Measure) bool {
	return m == watchlist.MeasureArrested || m == watchlist.MeasureHandedOver
}

// isInCustody reports whether the traveller was arrested or handed over on this record, and is not free again.
func isInCustody(a *watchlist.Adjudication) bool {
	return IsCustody(a.LastMeasure()) && IsCustody(FindMeasure(a)) && !IsFreed(a)
}

func isHandedOver(a *watchlist.Adjudication) bool {
	return FindMeasure(a) == watchlist.MeasureHandedOver
}

// hasLeft reports whether the traveller was released or refused.
func hasLeft(a *watchlist.Adjudication) bool {
	measure := FindMeasure(a)
	return measure != "" && !IsCustody(measure)
}

// isGone reports whether the traveller has left the post freely, or the authority that took him over.
func isGone(a *watchlist.Adjudication) bool { return hasLeft(a) || IsFreed(a) }

// FindMeasure returns the measure that says where a record's traveller is, or "" while he waits.
func FindMeasure(a *watchlist.Adjudication) watchlist.Measure {
	if a.Stop.ID != "" {
		return a.Stop.Measure
	}
	// A record without the facts of a stop goes by its own measures. A verdict after a release means that the traveller is back.
	last := watchlist.Last(a.FollowUps)
	for i, step := range a.Steps {
		isLater := step.At > last.At
		if last.ID != "" {
			isLater = i >= last.AfterSteps // A measure from an outbox has its post's time, which says nothing of the order.
		}
		if isLater && !step.Late && !IsCustody(last.Measure) {
			return ""
		}
	}
	return last.Measure
}

// FindArrest returns the arrest that a hit has led to. ok is false if its traveller is not in custody as the listed person.
func FindArrest(a *watchlist.Adjudication) (arrest watchlist.Arrest, ok bool) {
	last := watchlist.Last(a.FollowUps)
	arrest = watchlist.Arrest{Entry: a.EntryID(), Record: a.ID, Post: a.Encounter.Post, Measure: last.Measure, At: last.At}
	isLateHit := a.Reversible && a.Status == watchlist.VerdictConfirmed && len(a.FollowUps) == 0
	// The prisoner was confirmed on this warrant after his arrest.
	if isLateHit && allowsArrest(a) && IsCustody(a.Stop.Measure) && !IsFreed(a) {
		arrest.Measure, arrest.At = a.Stop.Measure, a.DecidedAt
		return arrest, true
	}
	isOnMereWord := last.OrderedBy != "" && a.Status != watchlist.VerdictConfirmed
	return arrest, !isDismissed(a) && !a.Document && isInCustody(a) && !isOnMereWord
}

// AwaitsOwner reports whether the owner still has to act on an arrest: end the entry, or keep it by a new assessment.
func AwaitsOwner(arrestedAt int64, e *watchlist.Entry, now int64) bool {
	isAssessed := slices.ContainsFunc(e.Extensions, func(x watchlist.Extension) bool { return x.At >= arrestedAt })
	return !e.Ended(now) && !isAssessed
}

// MayBeStopped reports whether a partner may be keeping the traveller of a hit report.
func MayBeStopped(r *watchlist.HitReport) bool {
	isPrisoner := IsCustody(r.Measure) && FindReportedFreedom(r).At == 0
	return isPrisoner || r.Verdict == watchlist.VerdictPossible || (r.Verdict == watchlist.VerdictConfirmed && r.Measure == "")
}
