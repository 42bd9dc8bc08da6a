package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// findEnding returns why the record's entry supports no measure now, or "".
func (s *step) findEnding(a *watchlist.Adjudication) (watchlist.Ending, error) {
	if s.reader < command.EndingsReader {
		return "", nil
	}
	return s.tx.Ending(a.ID, a.Encounter.Entry, s.now)
}

// recheck marks the records whose entry has ended. Storing a record is what tells the queue, the officer and the webhooks.
func (s *step) recheck(c command.Recheck) (command.Result, error) {
	for _, id := range c.Records {
		a, err := s.tx.Adjudication(id)
		if found, err := exists(err); err != nil {
			return command.Result{}, err
		} else if !found || !a.MayHold(s.now) {
			continue
		}
		why, err := s.findEnding(&a)
		if why != "" {
			a.End(why, s.now)
			_, err = s.storeAdjudication(&a)
		}
		if err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

// takeVerdict adds a verdict to a record, after checking the entry as it is now.
func (s *step) takeVerdict(a *watchlist.Adjudication, v watchlist.VerdictStep) (watchlist.VerdictRefusal, error) {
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
	case s.reader >= command.EndingsReader && a.DismissedAlone() && v.Verdict == a.Status && v.Role.SecondLine() &&
		len(a.Steps) < watchlist.MaxVerdicts:
		a.Steps = append(a.Steps, v) // The second line agrees with the officer.
		return "", nil
	}
	if a.Ended != "" {
		return a.TakeAfterEnd(v, s.now), nil
	}
	return a.Take(v, s.now), nil
}
