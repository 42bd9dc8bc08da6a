package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// splitReason is the reason with which a split marks a measure as an error.
const splitReason = "autre voyageur / another traveller / outro viajante"

// IsJoined reports whether a person has said that a record's search met the traveller of an earlier one.
func IsJoined(a *watchlist.Adjudication) bool {
	return a.StopID() != a.Encounter.Query && !IsFoundByNode(a)
}

// IsFoundByNode reports whether a record comes from a node's own search, whose first verdict has the id of that search.
func IsFoundByNode(a *watchlist.Adjudication) bool {
	return len(a.Steps) > 0 && a.Steps[0].ID == string(a.Encounter.Query)
}

// DropSplit returns the leads that are still of the first one's stop.
func (s Stop) DropSplit() Stop {
	return slices.DeleteFunc(slices.Clone(s), func(l *Lead) bool { return l.Record.Stop.ID != s[0].Record.Stop.ID })
}

// takeSplit makes a stop of its own of the first lead's search. Each traveller loses what he had only from the other.
func (s Stop) takeSplit(f *watchlist.Finding, now int64) {
	a, v := s[0].Record, *f.Step
	v.At = min(v.At, now)
	v.Splits = IsJoined(a) && v.Role.SecondLine() && !v.Late
	noteLate(a, v)
	if f.Basis != nil && f.Basis.Unauthorised {
		a.Conflict, a.ConflictAt = watchlist.ConflictAccount, now
	}
	if !v.Splits {
		return
	}
	var own, others Stop
	for _, l := range s {
		l.Record.Splits++
		l.Record.Stop.Searched = false
		if l.Record.Encounter.Query == a.Encounter.Query {
			l.Record.Stop.ID = a.Encounter.Query
			own = append(own, l)
		} else {
			others = append(others, l)
		}
	}
	own.dropVerdictsOf(others)
	others.dropVerdictsOf(own)
	own.dropCustodyOf(others, v)
	others.dropCustodyOf(own, v)
	for _, part := range []Stop{own, others} {
		part.DropMarks(func(m watchlist.Mark) bool { return !m.IsOfMachine() && part.FindLastAct(m.Subject) == 0 })
		part.LinkSiblings()
		part.locateTraveller()
		part.Refresh(now)
	}
}

func (s Stop) dropVerdictsOf(others Stop) {
	for _, l := range s {
		dropVerdicts(l.Record, func(v watchlist.VerdictStep) bool { return others.find(v.GivenOn) != nil })
	}
}

// dropVerdicts voids some verdicts of a record, and opens it again if its decision rested on one of them.
func dropVerdicts(a *watchlist.Adjudication, isDropped func(watchlist.VerdictStep) bool) {
	wasOpposed := hasOthersConfirmation(a.Steps, a.OverruledBy)
	a.Steps = slices.Clone(a.Steps)
	for i, v := range a.Steps {
		if v.Void || !isDropped(v) {
			continue
		}
		a.Steps[i].Void = true
		if i >= a.Round && !v.Late && v.Verdict == a.Status {
			a.Status, a.DecidedAt, a.NoticeAt = watchlist.VerdictPossible, 0, 0
		}
	}
	a.Awaits = a.DecidedAt == 0 && len(a.Confirmations()) > 0
	if !isDismissed(a) || (wasOpposed && !hasOthersConfirmation(a.Steps, a.OverruledBy)) {
		a.OverruledBy = ""
	}
}

// dropCustodyOf marks as errors the arrests and handovers that reached this traveller only through the other one's confirmations.
func (s Stop) dropCustodyOf(others Stop, split watchlist.VerdictStep) {
	isHit := func(a *watchlist.Adjudication) bool { return a.Status == watchlist.VerdictConfirmed }
	if s.Has(isHit) {
		return
	}
	for _, l := range s {
		a := l.Record
		var own []watchlist.FollowUp
		for _, m := range a.FollowUps {
			isShared := others.Has(func(other *watchlist.Adjudication) bool { return slices.ContainsFunc(other.FollowUps, m.Is) })
			if !isShared || !IsCustody(m.Measure) {
				own = append(own, m)
				continue
			}
			review := watchlist.FollowUp{Measure: m.Measure, By: split.By, At: split.At}
			review.Review = watchlist.MeasureReview{ID: m.ID, At: m.At, Error: splitReason}
			a.Reviews = append(slices.Clip(a.Reviews), watchlist.ReviewedMeasure{Measure: m, Reviewer: review})
		}
		a.FollowUps = own
	}
}
