package level10

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// TakeMeasure adds a measure that AllowsMeasure allows. It reports false for a mere repetition, which changes nothing.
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
func listMeasures(a *watchlist.Adjudication, alert lifecycle.Alert) []watchlist.Measure {
	release := []watchlist.Measure{watchlist.MeasureReleased}
	handOver := []watchlist.Measure{watchlist.MeasureHandedOver, watchlist.MeasureReleased}
	state, isHit := StateOf(a), a.Status == watchlist.VerdictConfirmed
	switch {
	case state == lifecycle.Superseded, len(a.Steps) == 0 && !isHit:
		return nil
	case !isHit && a.Ended == "" && len(a.FollowUps) == 0:
		return nil
	case !isHit, state == lifecycle.Ended, a.Single(), alert.Contradicts(a.Compared):
		return release
	case state == lifecycle.Closed && a.Ended != "":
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

func isInCustody(a *watchlist.Adjudication) bool { return lifecycle.IsCustody(a.LastMeasure()) }

// hasLeft reports whether the traveller was released or refused after the record's last decision.
func hasLeft(a *watchlist.Adjudication) bool {
	last := findLastFollowUp(a)
	if last.Measure == "" || lifecycle.IsCustody(last.Measure) || a.DecidedAt == 0 {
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

// AllowsMeasure reports whether a refreshed record takes a measure.
func AllowsMeasure(a *watchlist.Adjudication, alert lifecycle.Alert, f watchlist.FollowUp) bool {
	lacksOwner := StateOf(a) == lifecycle.Unsettled && !f.OwnerAgreed && f.Measure != watchlist.MeasureReleased
	return slices.Contains(listMeasures(a, alert), f.Measure) && !lacksOwner
}
