package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// Take adds a finding to the stop's first record, and lets the others follow. After a refusal no record must be stored.
func (s Stop) Take(f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	first := s[0]
	if f.Step != nil && len(first.Record.Steps) >= watchlist.MaxVerdicts {
		return watchlist.VerdictTooMany
	}
	if IsSighting(first.Record) {
		return takeSighting(first.Record, f, now)
	}
	// A verdict checks its own record's alert, because a traveller who is dismissed at the desk needs no release.
	if f.Step == nil || f.Step.Corrected {
		s.Refresh(now)
	}
	switch {
	case f.Search != nil:
		s.noteSearch(*f.Search)
	case f.Measure != nil && f.Measure.IsReview():
		return s.takeKeptReview(f, now)
	case f.Measure != nil:
		others := s.listReached(*f.Measure)
		if !takeKept(first.Record, first.Alert, f, now) {
			return watchlist.VerdictTooMany
		}
		s.spreadMeasure(watchlist.Last(first.Record.FollowUps), others)
	case f.Step == nil:
	case f.Step.Splits:
		s.takeSplit(f, now)
		return ""
	case f.Step.FreeAgain:
		if refusal := s.takeMeeting(f, now); refusal != "" {
			return refusal
		}
	case f.Step.Corrected:
		s.takeCorrection(*f.Step, now)
	case f.IsOtherLead:
		if f.Basis != nil {
			adoptBasis(first.Record, first.Alert, f, now)
		}
		referLead(first, *f.Step, now)
	default:
		if refusal := s.takeVerdict(f, now); refusal != "" {
			return refusal
		}
	}
	s.Refresh(now)
	return ""
}

// AddLead returns the stop with one more lead, which a finding with IsOtherLead refers.
func (s Stop) AddLead(l *Lead, f *watchlist.Finding, now int64) Stop {
	if known := s.find(l.Record.ID); known != nil {
		l = known
	} else {
		s = append(slices.Clip(s), l)
	}
	s.Unite()
	if !Knows(l.Record, f) {
		referLead(l, *f.Step, now)
	}
	s.Refresh(now)
	return s
}

func (s Stop) takeVerdict(f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	a, alert := s[0].Record, s[0].Alert
	v := *f.Step
	v.Revision, v.Void = f.Encounter.Revision, false
	v.DidNotCome = v.DidNotCome && !s.WasSeen() // Somebody has seen him while this verdict was on its way.
	switch {
	case f.SameAs != "" && v.Verdict == watchlist.VerdictPossible && a.Status == watchlist.VerdictConfirmed:
		noteLate(a, v) // Joining two stops does not reopen a hit.
	case f.Basis != nil:
		takeKept(a, alert, f, now)
	default:
		if refusal := takeVerdict(a, alert, v, now); refusal != "" {
			return refusal
		}
	}
	taken := a.Steps[len(a.Steps)-1]
	if taken.Late {
		s.shareDissent(taken, now)
	}
	if taken.Late || a.Stop.ID == "" {
		return ""
	}
	if taken.Verdict == watchlist.VerdictPossible && a.Round == len(a.Steps)-1 {
		s.NoteFreedom(watchlist.Freedom{}) // Whoever was freed may not have been the listed person.
	}
	for _, l := range s {
		noteMeasure(l.Record, a.Stop.Measure) // The verdict may have brought the traveller back.
	}
	s.Refresh(now)
	s.shareDismissal(taken, now)
	s.shareAbsence(taken, now)
	return ""
}

// referLead sends a lead without any verdict to the second line, because its traveller is there. It brings nobody back who has left.
func referLead(l *Lead, v watchlist.VerdictStep, now int64) {
	a := l.Record
	v.Verdict, v.Grounds, v.Note = watchlist.VerdictPossible, nil, ""
	v.Revision, v.At, v.Late, v.Void = a.Encounter.Revision, min(v.At, now), false, false
	forgetEnding(a)
	reopenReferral(a)
	a.Steps = []watchlist.VerdictStep{v}
	refresh(a, l.Alert, now)
}

// referSkipped refers the skipped and withheld leads that ask for the arrest of a referred traveller.
func (s Stop) referSkipped(now int64) {
	i := slices.IndexFunc(s, func(l *Lead) bool {
		isStopped := IsPresent(l.Record, now) || IsHeld(l.Record)
		return isStopped && len(l.Record.Steps) > 0 // An arrest may have arrived without its verdicts.
	})
	if i < 0 {
		return
	}
	for _, l := range s {
		if findGround(l.Record) == Unreferred && findAction(l.Record) == watchlist.ActionArrest {
			referLead(l, s[i].Record.Steps[0], now)
		}
	}
}

// takeCorrection notes that the traveller has another identity than the one that was compared.
func (s Stop) takeCorrection(v watchlist.VerdictStep, now int64) {
	noteLate(s[0].Record, v)
	for _, l := range s {
		a := l.Record
		a.IsSearchAside = IsSetAside(a, v.SetsAside)
		givesGround := findGround(a) != Ended && findGround(a) != Closed
		if givesGround && !isDismissed(a) && len(a.Confirmations()) > 0 {
			a.NoticeAt = 0 // Each correction is news to an authority.
			doubtIdentity(a, now)
		}
	}
}

// TakeMeasure adds a measure that CheckMeasure allows on the first record. It reports false for a mere repetition.
func (s Stop) TakeMeasure(f watchlist.FollowUp) bool {
	if f.IsReview() {
		s.takeReview(f, f.At)
		return true
	}
	others := s.listReached(f)
	if !addMeasure(s[0].Record, f) {
		return false
	}
	s.spreadMeasure(f, others)
	s.Refresh(f.At)
	return true
}

// listReached returns the other leads on which a measure is recorded too, so that each warrant's owner and court file have it.
func (s Stop) listReached(f watchlist.FollowUp) (others Stop) {
	f.OwnerAgreed = false // One owner does not speak for another.
	f.OrderedBy = ""      // Custody on somebody's word reaches only the hits.
	for _, l := range s[1:] {
		isReached := IsHeld(l.Record) || KeepsTraveller(l.Record)
		if IsCustody(f.Measure) {
			// A further handover must not pass for having told the authority of another record's news.
			movesOn := f.Recipient != "" && !mustTellAuthority(l.Record)
			isReached = CheckMeasure(l.Record, l.Alert, f) == "" && (!isHandedOver(l.Record) || movesOn)
		}
		if isReached && l.Record.Stop.ID != "" && len(l.Record.FollowUps) < watchlist.MaxFollowUps {
			others = append(others, l)
		}
	}
	return others
}

func (s Stop) spreadMeasure(f watchlist.FollowUp, others Stop) {
	f.OwnerAgreed = false
	for _, l := range others {
		addMeasure(l.Record, f)
	}
	for _, l := range s {
		noteMeasure(l.Record, f.Measure)
	}
}

// noteMeasure tells a record where its traveller is. He may be held by now, so an earlier search no longer counts.
func noteMeasure(a *watchlist.Adjudication, m watchlist.Measure) {
	// An arrest that comes late from an outbox does not bring a person back from the authority.
	isOvertaken := m == watchlist.MeasureArrested && isHandedOver(a)
	if a.Stop.ID != "" && !isOvertaken {
		a.Stop.Measure, a.Stop.Searched = m, false
	}
}
