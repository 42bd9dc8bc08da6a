package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// This file applies verdicts and measures up to feature level 9: in an older log, and until the last member is upgraded. It must
// give the results that the releases gave, so it never changes. The present rules are in the package lifecycle.

// findEnding returns why the record's entry supports no measure now, or "".
func (s *step) findEnding(a *watchlist.Adjudication) (watchlist.Ending, error) {
	if s.reader < command.EndingsLevel {
		return "", nil
	}
	return s.tx.Ending(a.ID, a.Encounter.Entry, s.now)
}

func (s *step) recheckAtLevel9(a *watchlist.Adjudication) (changed bool, err error) {
	if !a.MayHold(s.now) {
		return false, nil
	}
	why, err := s.findEnding(a)
	a.End(why, s.now)
	return why != "", err
}

func (s *step) takeVerdictAtLevel9(a *watchlist.Adjudication, v watchlist.VerdictStep) (watchlist.VerdictRefusal, error) {
	if err := s.asksMore(a, &v); err != nil {
		return "", err
	}
	if s.reader >= command.RoundsLevel && v.Kept && a.Overtaken(v.At) {
		v.Late = true
	}
	why, err := s.findEnding(a)
	if err != nil {
		return "", err
	}
	pursues := v.Verdict == watchlist.VerdictPossible || v.Verdict == watchlist.VerdictConfirmed
	switch {
	case why != "" && (pursues || a.Status == watchlist.VerdictConfirmed):
		a.End(why, s.now)
	case why == "" && v.Verdict == watchlist.VerdictPossible && v.Role.SecondLine() && !v.Kept && !v.Late:
		a.Ended, a.EndedAt = "", 0
	case s.reader >= command.EndingsLevel && a.DismissedAlone() && v.Verdict == a.Status && v.Role.SecondLine() &&
		len(a.Steps) < watchlist.MaxVerdicts:
		a.Steps = append(a.Steps, v) // The second line agrees with the officer.
		return "", nil
	}
	if a.Ended != "" {
		return a.TakeAfterEnd(v, s.now), nil
	}
	return a.Take(v, s.now), nil
}

// asksMore has a record that is undecided, or is opened again, take two people when the
// entry asks to hold somebody by now, whatever it asked for when the record was opened.
func (s *step) asksMore(a *watchlist.Adjudication, v *watchlist.VerdictStep) error {
	if !s.guarded() || a.Action.NeedsTwo() || a.DecidedAt != 0 && (v.Kept || v.Verdict != watchlist.VerdictPossible) {
		return nil
	}
	e, err := s.tx.Entry(a.Encounter.Entry)
	if found, err := exists(err); err != nil || !found {
		return err
	}
	if e.Action.NeedsTwo() {
		a.Action = e.Action
	}
	return nil
}

func (s *step) takeMeasureAtLevel9(a *watchlist.Adjudication, f watchlist.FollowUp) (command.Result, error) {
	why, err := s.findEnding(a)
	if err != nil {
		return command.Result{}, err
	}
	a.End(why, s.now)
	switch {
	case a.Status != watchlist.VerdictConfirmed:
		return refused(command.BadTransition)
	case a.Ended != "" && f.Measure != watchlist.MeasureReleased:
		return command.Result{Code: command.BadTransition, Reason: string(a.Ended)}, nil
	case a.LastMeasure() == f.Measure:
		return s.adjudicated(a, true), nil
	}
	a.FollowUps = append(a.FollowUps, f)
	return s.storeMeasure(a)
}
