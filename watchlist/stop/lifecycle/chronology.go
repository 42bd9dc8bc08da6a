package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// Findings can arrive out of order, or not at all: a restored home hears a post's news before its past, and a damaged disk loses
// some. This file has the rules for that, which hold from feature level 12 on.

// impliedReferral is the id of the step that stands for a referral which a measure proves, but which has not arrived.
const impliedReferral = "implied-referral"

// DateNext returns the time for a verdict or measure that is kept now. It never lies before those that the stop has, so a slow clock
// does not change their order.
func (s Stop) DateNext(now int64) int64 {
	for _, l := range s {
		now = max(now, watchlist.Last(l.Record.FollowUps).At)
		for _, step := range l.Record.Steps {
			now = max(now, step.At)
		}
	}
	return now
}

// TakeInOrder is Take, except that a finding from an outbox counts before the measures that were taken after it.
func (s Stop) TakeInOrder(f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	a := s[0].Record
	isFact := (f.Step != nil && !f.Step.Splits && !f.Step.FreeAgain) || (f.Measure != nil && !f.Measure.IsReview())
	if f.Basis == nil || !isFact || IsSighting(a) {
		return s.Take(f, now)
	}
	if f.Measure != nil && len(a.FollowUps) >= watchlist.MaxFollowUps {
		return watchlist.VerdictTooMany
	}
	if a.Conflict == watchlist.ConflictMissing {
		a.Conflict = "" // It is noted again if it still holds.
	}
	known := a.Conflict
	confirmsAhead := f.Step != nil && f.Basis.Confirmations > countConfirmed(a)
	f = s.prepareRecord(s.backdateFinding(*f), now)
	later := s.undoMeasuresAfter(f)
	refusal := s.Take(f, now)
	s.redoMeasures(later)
	if f.Measure != nil {
		s.settleLateMeasure(f.Measure, later, now)
	}
	isUnexplained := known == "" && (a.Conflict == "" || a.Conflict == watchlist.ConflictChanged)
	if isUnexplained && (confirmsAhead || lacksVerdicts(a)) {
		a.Conflict, a.ConflictAt = watchlist.ConflictMissing, now
	}
	s.Refresh(now)
	return refusal
}

// prepareRecord gives a measure a referral to follow, and lets the true referral replace that one. It returns the finding as it counts.
func (s Stop) prepareRecord(f *watchlist.Finding, now int64) *watchlist.Finding {
	a := s[0].Record
	switch {
	case f.Measure != nil && len(a.Steps) == 0:
		step := watchlist.VerdictStep{ID: impliedReferral, By: "node", Role: watchlist.RoleOfficer, At: f.Measure.At, Kept: true}
		referLead(s[0], step, now)
	case f.Step != nil && hasOnlyImpliedReferral(a):
		a.Steps = nil
	case f.Step != nil && isOvertakenAtPost(a, f.Step):
		f = new(*f)
		f.Step = new(*f.Step)
		f.Step.Late = true
		f.Basis = new(*f.Basis)
		f.Basis.Decided = false
	}
	return f
}

func hasOnlyImpliedReferral(a *watchlist.Adjudication) bool {
	return len(a.Steps) == 1 && a.Steps[0].ID == impliedReferral
}

// isOvertakenAtPost reports whether an edge post has changed its mind after a verdict. Only its confirmations add up.
func isOvertakenAtPost(a *watchlist.Adjudication, v *watchlist.VerdictStep) bool {
	return slices.ContainsFunc(a.Steps, func(next watchlist.VerdictStep) bool {
		isLater := dateVerdict(next).isAfter(dateVerdict(*v)) && !next.Late && next.GivenOn == "" && areOfOneEdgePost(next.By, v.By)
		return isLater && (changesCourse(next) || changesCourse(*v))
	})
}

// changesCourse reports whether a verdict dismisses the traveller or may reopen his record.
func changesCourse(v watchlist.VerdictStep) bool {
	if v.Verdict == watchlist.VerdictPossible {
		return v.Role.SecondLine()
	}
	return v.Verdict != watchlist.VerdictConfirmed
}

func areOfOneEdgePost(account, other string) bool {
	post, _ := watchlist.SplitAccount(account)
	otherPost, _ := watchlist.SplitAccount(other)
	return post != "" && post == otherPost
}

// countConfirmed counts all confirmations that a record has heard of, also those that no longer count.
func countConfirmed(a *watchlist.Adjudication) (count int) {
	return watchlist.Count(a.Steps, func(step watchlist.VerdictStep) bool { return step.Verdict == watchlist.VerdictConfirmed })
}

// lacksVerdicts reports whether a record has a measure without the verdicts that must have come before it.
func lacksVerdicts(a *watchlist.Adjudication) bool {
	needsHit := slices.ContainsFunc(a.FollowUps, func(m watchlist.FollowUp) bool {
		return m.Measure != watchlist.MeasureReleased && m.OrderedBy == ""
	})
	lacksHit := needsHit && a.Status != watchlist.VerdictConfirmed && countConfirmed(a) < 2
	return lacksHit || hasOnlyImpliedReferral(a)
}

// undoneMeasure is a measure that is taken off its lead while an earlier finding is added.
type undoneMeasure struct {
	watchlist.FollowUp
	lead *Lead
	// wasEndUnclear is the record's EndUnclear, which the absence of an arrest would set for good.
	wasEndUnclear bool
}

// undoMeasuresAfter takes the measures that happened after a finding off the stop, and returns them in their order.
func (s Stop) undoMeasuresAfter(f *watchlist.Finding) (later []undoneMeasure) {
	isLater := func(m watchlist.FollowUp) bool {
		if f.Measure == nil {
			return dateMeasure(m).isAfter(dateVerdict(*f.Step)) && !IsCustody(m.Measure) // Custody keeps no verdict from counting.
		}
		return dateMeasure(m).isAfter(dateMeasure(*f.Measure)) && !isSameMeasure(m, *f.Measure)
	}
	for _, l := range s.SortByAge() {
		a := l.Record
		kept := len(a.FollowUps)
		for kept > 0 && isLater(a.FollowUps[kept-1]) {
			kept--
		}
		for _, m := range a.FollowUps[kept:] {
			later = append(later, undoneMeasure{m, l, a.EndUnclear})
		}
		a.FollowUps = a.FollowUps[:kept:kept]
	}
	if len(later) > 0 {
		s.locateTraveller()
	}
	slices.SortStableFunc(later, func(a, b undoneMeasure) int { return dateMeasure(a.FollowUp).compare(dateMeasure(b.FollowUp)) })
	return later
}

// redoMeasures puts undone measures back. They also reach the leads that support them by now.
func (s Stop) redoMeasures(later []undoneMeasure) {
	for _, m := range later {
		a := m.lead.Record
		a.FollowUps = append(slices.Clip(a.FollowUps), m.FollowUp)
		a.EndUnclear = m.wasEndUnclear
		// listReached leaves out the first lead, which has the measure already.
		for _, l := range slices.Concat(Stop{m.lead}, s).listReached(m.FollowUp) {
			if !slices.ContainsFunc(later, func(x undoneMeasure) bool { return x.lead == l }) {
				spread := m.FollowUp
				spread.OwnerAgreed = false
				addMeasure(l.Record, spread)
			}
		}
		for _, l := range s {
			noteMeasure(l.Record, m.Measure)
		}
	}
	if len(later) > 0 {
		s.locateTraveller()
	}
}

// locateTraveller tells all records where the traveller is by the stop's latest measure.
func (s Stop) locateTraveller() {
	var last watchlist.FollowUp
	for _, l := range s.SortByAge() {
		for i, m := range l.Record.FollowUps {
			isWithAuthority := m.Measure == watchlist.MeasureArrested && last.Measure == watchlist.MeasureHandedOver
			followsLast := !dateMeasure(last).isAfter(dateMeasure(m)) || (i > 0 && l.Record.FollowUps[i-1] == last)
			if followsLast && !isWithAuthority {
				last = m
			}
		}
	}
	if !IsCustody(last.Measure) && s.isBackAfter(last) {
		last.Measure = ""
	}
	for _, l := range s {
		if a := l.Record; a.Stop.ID != "" && a.Stop.Measure != last.Measure {
			a.Stop.Measure, a.Stop.Searched = last.Measure, false
		}
	}
}

// isBackAfter reports whether those who let the traveller go have opened one of his records again since.
func (s Stop) isBackAfter(left watchlist.FollowUp) bool {
	return s.Has(func(a *watchlist.Adjudication) bool {
		return slices.ContainsFunc(a.Steps, func(v watchlist.VerdictStep) bool {
			knewOfIt := areOfOneEdgePost(v.By, left.By) || (left.ID == "" && !v.Kept) || dateVerdict(v).isOnNodeOf(dateMeasure(left))
			return v.Verdict == watchlist.VerdictPossible && !v.Late && dateVerdict(v).isAfter(dateMeasure(left)) && knewOfIt
		})
	})
}

// settleLateMeasure weighs a measure against what has happened since. If somebody else has recorded the opposite later, that counts,
// but he did not know of this measure, so both must look at the record.
func (s Stop) settleLateMeasure(m *watchlist.FollowUp, later []undoneMeasure, now int64) {
	if len(later) == 0 {
		if !IsCustody(m.Measure) && s.isBackAfter(*m) {
			s.locateTraveller()
		}
		return
	}
	last, a := later[len(later)-1], s[0].Record
	isOfSameDesk := last.By == m.By || areOfOneEdgePost(last.By, m.By) || dateMeasure(*m).isOnNodeOf(dateMeasure(last.FollowUp))
	if IsCustody(last.Measure) != IsCustody(m.Measure) && !isOfSameDesk {
		a.Conflict, a.ConflictAt = cmp.Or(a.Conflict, watchlist.ConflictDecided), now
	}
}
