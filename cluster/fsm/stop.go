package fsm

import (
	"vigie/cluster/planted"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// readStop returns the stop of a record, joined with that of the record sameAs, which may be "".
func (s *step) readStop(a *watchlist.Adjudication, sameAs watchlist.AdjudicationID) (stop lifecycle.Stop, err error) {
	var others []watchlist.AdjudicationID
	if a.Stop.ID == "" && !planted.Alive(planted.SplitStop) {
		if others, err = lifecycle.FindSiblings(a, s.tx); err != nil {
			return nil, err
		}
	}
	stop, err = lifecycle.ReadStop(a, lifecycle.Source{Record: s.tx.Adjudication, Alert: s.tx.Alert}, s.now, append(others, sameAs)...)
	if err != nil {
		return nil, err
	}
	stop.Unite()
	if s.hasReversals() {
		stop.MakeReversible()
	}
	if s.hasCases() {
		stop.FollowCase()
	}
	return stop, nil
}

// storeChanged stores those leads that have changed. A lead without news keeps its place, so that no webhook announces it again.
func (s *step) storeChanged(leads lifecycle.Stop) error {
	for _, l := range leads {
		if l.IsNews() {
			if _, err := s.storeAdjudication(l.Record); err != nil {
				return err
			}
		} else if l.HasChanged() {
			if err := s.updateDependents(l.Record); err != nil {
				return err
			}
			if err := s.tx.PutAdjudication(*l.Record); err != nil {
				return err
			}
		}
	}
	return nil
}

// isOfAnotherPost reports whether an edge post has sent a finding on a record that is not its own.
func isOfAnotherPost(a *watchlist.Adjudication, f *watchlist.Finding) bool {
	sender, _ := watchlist.SplitAccount(f.Encounter.By)
	owner, _ := watchlist.SplitAccount(a.Encounter.By)
	return sender != "" && sender != owner
}

// takeFinding adds a finding to the stop of its record.
func (s *step) takeFinding(a *watchlist.Adjudication, f *watchlist.Finding) (command.Result, error) {
	// A post of release 1.0.0 sends no basis.
	if (f.Basis != nil || f.NeedsStops()) && isOfAnotherPost(a, f) {
		return refused(command.ForeignOrigin)
	}
	clearedOn := a.EntryID() // A verdict may move the record to the entry into which this one was merged.
	stop, err := s.readStop(a, f.SameAs)
	if err != nil {
		return command.Result{}, err
	}
	take := stop.TakeInOrder
	if s.reader < command.ChronologyLevel {
		take = stop.Take
	}
	if at, isPersons := dateFinding(f); isPersons {
		stop.PrepareGap(at, f.Basis == nil && f.Step != nil && !f.Step.Kept)
	}
	if refusal := take(f, s.now); refusal != "" {
		return refuseVerdict(refusal)
	}
	if f.Search != nil {
		return s.adjudicated(a, false), s.storeChanged(stop)
	}
	if err := s.markAuthor(stop, f); err != nil {
		return command.Result{}, err
	}
	if err := s.unclear(a, clearedOn); err != nil {
		return command.Result{}, err
	}
	result, err := s.storeAdjudication(a)
	if err != nil {
		return result, err
	}
	err = s.storeChanged(stop[1:])
	if err == nil && f.Step != nil && f.Step.FreeAgain { // The earlier holds have just fallen away.
		err = s.refreshStop(a)
	}
	if err != nil || a.Gap.State != watchlist.GapUnconfirmed {
		return result, err
	}
	// A finding from the lost time does not show that it was the last one.
	return result, s.suspendStop(a.ID)
}

// dateFinding returns when a person gave the verdict or the measure of a finding. It reports false for a finding without either.
func dateFinding(f *watchlist.Finding) (at int64, isPersons bool) {
	switch {
	case f.Measure != nil:
		return f.Measure.At, true
	case f.Step != nil:
		return f.Step.At, !f.IsOtherLead
	}
	return 0, false
}

// takeMeasure adds a measure to the stop of a record.
func (s *step) takeMeasure(a *watchlist.Adjudication, f watchlist.FollowUp) (command.Result, error) {
	stop, err := s.readStop(a, "")
	if err != nil {
		return command.Result{}, err
	}
	stop.Refresh(s.now)
	if lifecycle.CheckMeasure(a, stop[0].Alert, f) != "" {
		return command.Result{Code: command.BadTransition, Reason: string(a.Ended)}, nil
	}
	stop.PrepareGap(f.At, true)
	if !stop.TakeMeasure(f) || planted.Alive(planted.LostMeasure) {
		return s.adjudicated(a, true), nil
	}
	result, err := s.storeMeasure(a)
	if err != nil || result.Code != command.OK {
		return result, err
	}
	return result, s.storeChanged(stop[1:])
}

// recheckStop brings the stop of a record up to date with its alerts.
func (s *step) recheckStop(a *watchlist.Adjudication) error {
	if !lifecycle.IsWatched(a, s.now) || planted.Alive(planted.UnmarkedEnding) {
		return nil
	}
	return s.refreshStop(a)
}

func (s *step) refreshStop(a *watchlist.Adjudication) error {
	stop, err := s.readStop(a, "")
	if err != nil {
		return err
	}
	stop.Refresh(s.now)
	return s.storeChanged(stop)
}
