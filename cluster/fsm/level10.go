package fsm

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/level10"
)

// This file applies verdicts and measures up to feature level 10. Like level9.go, it never changes.

// updateSiblings notes in a and in the other records of its search whether another one keeps the traveller, so that no record
// orders a release while another holds. The caller stores a.
func (s *step) updateSiblings(a *watchlist.Adjudication) error {
	all := []*watchlist.Adjudication{a}
	for _, id := range a.Siblings {
		sibling, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return err
		}
		if found {
			all = append(all, &sibling)
		}
	}
	a.OtherLead = level10.HasOtherLead(a, all)
	for _, sibling := range all[1:] {
		before := level10.StateOf(sibling)
		sibling.OtherLead = level10.HasOtherLead(sibling, all)
		if !slices.Contains(sibling.Siblings, a.ID) {
			sibling.Siblings = append(sibling.Siblings, a.ID)
		}
		if level10.StateOf(sibling) != before {
			if err := s.placeAdjudication(sibling); err != nil {
				return err
			}
		}
		if err := s.tx.PutAdjudication(*sibling); err != nil {
			return err
		}
	}
	return nil
}

// storeRefreshed stores a record that a recheck has changed. After an upgrade each older record gains its extract. It then keeps its
// place, so that no webhook announces an old hit again.
func (s *step) storeRefreshed(a, old *watchlist.Adjudication) error {
	if level10.IsNews(a, old) {
		_, err := s.storeAdjudication(a)
		return err
	}
	if err := s.updateDependents(a); err != nil {
		return err
	}
	return s.tx.PutAdjudication(*a)
}

func (s *step) refreshRecord(a *watchlist.Adjudication) (changed bool, err error) {
	if !s.hasLifecycle() {
		return s.recheckAtLevel9(a)
	}
	if !level10.IsWatched(a, s.now) {
		return false, nil
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return false, err
	}
	return level10.Refresh(a, alert, s.now), nil
}

// takeVerdict adds a verdict on a revision to a record, after checking the entry as it is now.
func (s *step) takeVerdict(a *watchlist.Adjudication, v watchlist.VerdictStep, revision uint64) (watchlist.VerdictRefusal, error) {
	if !s.hasLifecycle() {
		return s.takeVerdictAtLevel9(a, v)
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return "", err
	}
	v.Revision, v.Void = revision, false
	return level10.TakeVerdict(a, alert, v, s.now), nil
}

// takeKept adds a verdict or a measure that has taken effect at its post.
func (s *step) takeKept(a *watchlist.Adjudication, f *watchlist.Finding) (command.Result, error) {
	if isOfAnotherPost(a, f) {
		return refused(command.ForeignOrigin)
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return command.Result{}, err
	}
	if !level10.TakeKept(a, alert, f, s.now) {
		return invalid("/verdict", "too_many", "the record is full")
	}
	return command.Result{Code: command.OK}, nil
}

// takeFindingAtLevel10 adds a finding to its record alone.
func (s *step) takeFindingAtLevel10(a *watchlist.Adjudication, f *watchlist.Finding) (command.Result, error) {
	clearedOn := a.EntryID() // A verdict may move the record to the entry into which this one was merged.
	if f.Basis != nil {
		if refusal, err := s.takeKept(a, f); err != nil || refusal.Code != command.OK {
			return refusal, err
		}
	} else if f.Step != nil {
		refusal, err := s.takeVerdict(a, *f.Step, f.Encounter.Revision)
		if err != nil {
			return command.Result{}, err
		}
		if refusal != "" {
			return refuseVerdict(refusal)
		}
	}
	if err := s.unclear(a, clearedOn); err != nil {
		return command.Result{}, err
	}
	return s.storeAdjudication(a)
}

func (s *step) takeMeasureAtLevel10(a *watchlist.Adjudication, f watchlist.FollowUp) (command.Result, error) {
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return command.Result{}, err
	}
	level10.Refresh(a, alert, s.now)
	if !level10.AllowsMeasure(a, alert, f) {
		return command.Result{Code: command.BadTransition, Reason: string(a.Ended)}, nil
	}
	if !level10.TakeMeasure(a, f) {
		return s.adjudicated(a, true), nil
	}
	return s.storeMeasure(a)
}

func (s *step) recheckAtLevel10(a *watchlist.Adjudication) error {
	old := *a
	changed, err := s.refreshRecord(a)
	if err != nil || !changed {
		return err
	}
	return s.storeRefreshed(a, &old)
}
