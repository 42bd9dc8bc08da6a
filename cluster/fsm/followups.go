package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// followUpAdd records what was done after a hit. Repeating the last measure changes nothing. Once the entry has ended, the
// only measure is the release.
func (s *step) followUpAdd(c command.FollowUpAdd) (command.Result, error) {
	u, err := s.tx.User(watchlist.UserID(s.env.Actor))
	known, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	a, err := s.tx.Adjudication(c.Adjudication)
	found, err := exists(err)
	var why watchlist.Ending
	if found {
		why, err = s.findEnding(&a)
		a.End(why, s.now)
	}
	switch {
	case err != nil:
		return command.Result{}, err
	case !known || u.Disabled || !u.Role.SecondLine():
		return refused(command.PeopleOnly)
	case !found:
		return refused(command.NotFound)
	case !c.Measure.Valid():
		return invalid("/measure", "unknown_value", "one of arrested, refused, handed_over and released")
	case a.Status != watchlist.VerdictConfirmed:
		return refused(command.BadTransition)
	case a.Ended != "" && c.Measure != watchlist.MeasureReleased:
		return command.Result{Code: command.BadTransition, Reason: string(a.Ended)}, nil
	case a.LastMeasure() == c.Measure:
		return s.adjudicated(&a, true), nil
	case len(a.FollowUps) >= watchlist.MaxFollowUps:
		return invalid("/measure", "too_many", "a hit takes at most 10 measures")
	}
	a.FollowUps = append(a.FollowUps, watchlist.FollowUp{Measure: c.Measure, By: s.env.Actor, At: s.now})
	return s.storeAdjudication(&a)
}
