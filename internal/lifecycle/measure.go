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
	next := Instruct(a, alert)
	isListed := slices.Contains(next.Measures, f.Measure)
	lacksOwner := next.NeedsOwner && !f.OwnerAgreed && f.Measure != watchlist.MeasureReleased
	switch {
	case isListed && !lacksOwner:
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

// TakeMeasure adds a measure that CheckMeasure allows. It reports false for a mere repetition, which changes nothing.
func TakeMeasure(a *watchlist.Adjudication, f watchlist.FollowUp) bool {
	before := StateOf(a)
	next := *a
	next.FollowUps = append(slices.Clone(a.FollowUps), f)
	if a.Ended != "" && a.Status == watchlist.VerdictPossible {
		closeReferral(&next, f.At)
	}
	if a.LastMeasure() == f.Measure && StateOf(&next) == before {
		return false
	}
	*a = next
	return true
}

// listMeasures returns the measures that a refreshed record takes.
func listMeasures(a *watchlist.Adjudication, alert Alert) []watchlist.Measure {
	release := []watchlist.Measure{watchlist.MeasureReleased}
	handOver := []watchlist.Measure{watchlist.MeasureHandedOver, watchlist.MeasureReleased}
	state, isHit := StateOf(a), a.Status == watchlist.VerdictConfirmed
	switch {
	case state == Superseded, len(a.Steps) == 0 && !isHit:
		return nil
	case !isHit && a.Ended == "" && len(a.FollowUps) == 0:
		return nil
	case !isHit, state == Ended, a.Single(), alert.contradicts(a.Compared):
		return release
	case state == Closed && a.Ended != "":
		return release
	case allowsArrest(a) && a.Ended != "", !allowsArrest(a) && isInCustody(a):
		return handOver // Nobody is arrested unless an alert in force asks for it.
	}
	switch findAction(a) {
	case watchlist.ActionArrest:
		return append([]watchlist.Measure{watchlist.MeasureArrested}, handOver...)
	case watchlist.ActionRefuse:
		return append([]watchlist.Measure{watchlist.MeasureRefused}, release...)
	case "": // Only its own node knows what a provisional entry asks for.
		return append([]watchlist.Measure{watchlist.MeasureArrested, watchlist.MeasureRefused}, handOver...)
	}
	return release
}

func allowsArrest(a *watchlist.Adjudication) bool {
	action := findAction(a)
	return !a.Single() && (action == watchlist.ActionArrest || action == "")
}

// IsCustody reports whether a measure leaves the person in the hands of an authority.
func IsCustody(m watchlist.Measure) bool {
	return m == watchlist.MeasureArrested || m == watchlist.MeasureHandedOver
}

func isInCustody(a *watchlist.Adjudication) bool { return IsCustody(a.LastMeasure()) }

// hasLeft reports whether the traveller was released or refused after the record's last decision.
func hasLeft(a *watchlist.Adjudication) bool {
	last := findLastFollowUp(a)
	if last.Measure == "" || IsCustody(last.Measure) || a.DecidedAt == 0 {
		return false
	}
	if last.ID == "" {
		return last.At >= a.DecidedAt
	}
	// A measure from an outbox has its post's time, which says nothing of the order.
	return !slices.ContainsFunc(a.Steps[last.AfterSteps:], func(s watchlist.VerdictStep) bool { return !s.Late })
}

func findLastFollowUp(a *watchlist.Adjudication) watchlist.FollowUp {
	if len(a.FollowUps) == 0 {
		return watchlist.FollowUp{}
	}
	return a.FollowUps[len(a.FollowUps)-1]
}

// FindArrest returns the arrest that a hit has led to. ok is false if its traveller is not in custody as the listed person.
func FindArrest(a *watchlist.Adjudication) (arrest watchlist.Arrest, ok bool) {
	last := findLastFollowUp(a)
	arrest = watchlist.Arrest{Entry: a.EntryID(), Record: a.ID, Post: a.Encounter.Post, Measure: last.Measure, At: last.At}
	return arrest, a.Status == watchlist.VerdictConfirmed && !a.Document && isInCustody(a)
}

// AwaitsOwner reports whether the owner still has to act on an arrest: end the entry, or keep it by a new assessment.
func AwaitsOwner(arrestedAt int64, e *watchlist.Entry, now int64) bool {
	isAssessed := slices.ContainsFunc(e.Extensions, func(x watchlist.Extension) bool { return x.At >= arrestedAt })
	return !e.Ended(now) && !isAssessed
}

// JudgeReport reports whether a partner may be keeping the traveller of a hit report, and whether on a hit or in custody.
func JudgeReport(r *watchlist.HitReport, now int64) (isStopped, isHeld bool) {
	isHeld = IsCustody(r.Measure) || (r.Verdict == watchlist.VerdictConfirmed && r.Measure == "")
	isWaiting := r.Verdict == watchlist.VerdictPossible
	return (isHeld || isWaiting) && now < r.CreatedAt+watchlist.WatchHit, isHeld
}
