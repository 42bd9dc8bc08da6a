package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// followUpAdd records what was done after a hit. Repeating the last measure changes nothing.
func (s *step) followUpAdd(c command.FollowUpAdd) (command.Result, error) {
	if c.OwnersWord != "" {
		return s.takeOwnersWord(c)
	}
	u, err := registry.Users.Get(s.tx, watchlist.UserID(s.env.Actor))
	known, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	a, err := s.tx.Adjudication(c.Adjudication)
	found, err := exists(err)
	byFirstLine := u.Role == watchlist.RoleOfficer && s.reader >= command.StopsLevel
	switch {
	case err != nil:
		return command.Result{}, err
	case !known || u.Disabled || !(u.Role.SecondLine() || byFirstLine):
		return refused(command.PeopleOnly)
	case !found:
		return refused(command.NotFound)
	case !c.Measure.Valid():
		return invalid("/measure", "unknown_value", "one of arrested, refused, handed_over and released")
	}
	f := watchlist.FollowUp{Measure: c.Measure, By: s.env.Actor, At: s.now, OwnerAgreed: c.OwnerAgreed, ByFirstLine: byFirstLine}
	f.MeasureDetails = c.Details
	if faults := f.ValidateDetails(); len(faults) > 0 {
		return command.Result{Code: command.Invalid, Fields: faults}, nil
	}
	if !s.hasLifecycle() {
		return s.takeMeasureAtLevel9(&a, f)
	}
	if s.reader < command.StopsLevel {
		return s.takeMeasureAtLevel10(&a, f)
	}
	return s.takeMeasure(&a, f)
}

// storeMeasure stores a record that has gained a measure.
func (s *step) storeMeasure(a *watchlist.Adjudication) (command.Result, error) {
	if len(a.FollowUps) > watchlist.MaxFollowUps {
		return invalid("/measure", "too_many", "a hit takes at most 10 measures")
	}
	return s.storeAdjudication(a)
}
