package lifecycle

import (
	"cmp"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// An owner may change what his alert asks for while a traveller is stopped. The post then follows the new action, and owner and court
// are told which action held at the time.

// callBackFor is how long after a sighting its traveller may still be near the post, in milliseconds.
const callBackFor int64 = 24 * 3600 * 1000

// followAction notes what a record's entry asks for now.
func followAction(a *watchlist.Adjudication, action watchlist.Action, history []watchlist.EntryChange, now int64) {
	if action == findAction(a) {
		return
	}
	was := findAction(a)
	a.ActionNow = action
	if !a.FollowsCase {
		return
	}
	if IsFinished(a) {
		a.ActionThen = cmp.Or(a.ActionThen, was)
	} else {
		a.ActionThen = ""
	}
	a.ActionAt = 0
	if IsWatched(a, now) { // Such a record hears of a change at once.
		a.ActionAt = now
	}
	for _, c := range history {
		if c.Before != nil && c.Before.Action != action {
			a.ActionAt = c.At
		}
	}
}

// isRaised reports whether one person has confirmed a sighting, and the entry has since come to ask for what takes two.
func isRaised(a *watchlist.Adjudication) bool {
	return a.FollowsCase && a.Single() && findAction(a).NeedsTwo() && FindMeasure(a) == ""
}

// callsBack reports whether an alert was raised so soon after a sighting that the post must look whether the traveller is still there.
func callsBack(a *watchlist.Adjudication) bool {
	return isRaised(a) && a.ActionAt != 0 && a.ActionAt < a.DecidedAt+callBackFor
}

// awaitSecondConfirmation lets the confirmation of a sighting count as the first of the two that its raised alert needs.
func awaitSecondConfirmation(a *watchlist.Adjudication) {
	a.Action = findAction(a)
	a.Status, a.DecidedAt, a.Awaits = watchlist.VerdictPossible, 0, true
}

// FindActionThen returns the action on which a post has acted. While it has still to act, that is the present one.
func FindActionThen(a *watchlist.Adjudication) watchlist.Action {
	hasOrdered := func(measures ...watchlist.Measure) bool {
		return slices.ContainsFunc(a.FollowUps, func(f watchlist.FollowUp) bool {
			return f.OrderedBy == "" && slices.Contains(measures, f.Measure)
		})
	}
	switch {
	case a.Single():
		return a.Action
	case hasOrdered(watchlist.MeasureArrested, watchlist.MeasureHandedOver):
		return watchlist.ActionArrest
	case hasOrdered(watchlist.MeasureRefused):
		return watchlist.ActionRefuse
	case IsFinished(a) && a.FollowsCase:
		return cmp.Or(a.ActionThen, findAction(a))
	case IsFinished(a):
		return cmp.Or(a.Action, a.ActionNow)
	}
	return findAction(a)
}

// FindActionToReport is FindActionThen, except that it gives the action of the comparison while the post has still to act. The owner
// knows the present one, so his own change needs no new report.
func FindActionToReport(a *watchlist.Adjudication) watchlist.Action {
	if FindMeasure(a) == "" && !IsFinished(a) {
		return cmp.Or(a.Action, a.ActionNow)
	}
	return FindActionThen(a)
}

// FindReportedAction is FindActionThen for a partner's report.
func FindReportedAction(r *watchlist.HitReport, alert Alert) watchlist.Action {
	action := findConfirmedAction(r, alert)
	isSighting := r.Verdict == watchlist.VerdictConfirmed && !action.NeedsTwo()
	if r.Measure == "" && !IsNoHit(r.Verdict) && !isSighting && alert.Entry != nil {
		return alert.Entry.Action
	}
	return action
}

// findConfirmedAction returns the action that a report names. An older partner names none, so the alert of that time stands in.
func findConfirmedAction(r *watchlist.HitReport, alert Alert) watchlist.Action {
	if then := alert.FindVersionAt(r.At); r.Stop.Action == "" && then != nil {
		return then.Action
	}
	return r.Stop.Action
}

// FindActionSince returns what a record's entry has asked for since the post acted, and since when if that is known. It returns ""
// if the action is the same.
func FindActionSince(a *watchlist.Adjudication) (action watchlist.Action, at int64) {
	if findAction(a) == FindActionThen(a) {
		return "", 0
	}
	return findAction(a), a.ActionAt
}

func adviseOnRaised(a *watchlist.Adjudication) watchlist.Advice {
	if findAction(a) == watchlist.ActionArrest {
		return texts.Join(texts.Get("stop.raised_to_arrest"), texts.Get("stop.confirm_if_here"))
	}
	return texts.Join(texts.Get("stop.raised"), texts.Get("stop.confirm_if_here"))
}
