package fsm

import (
	"unicode/utf8"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// clear remembers the traveller of an adjudication as another person, or forgets them.
func (s *step) clear(c watchlist.Clearance) (command.Result, error) {
	a, found, err := optional(s.tx.Adjudication(c.Adjudication))
	if err != nil {
		return command.Result{}, err
	}
	u, known, err := optional(s.tx.User(watchlist.UserID(s.env.Actor)))
	if err != nil {
		return command.Result{}, err
	}
	switch {
	case !known || u.Disabled || !u.Role.SecondLine():
		return refused(command.PeopleOnly)
	case !found:
		return refused(command.NotFound)
	}
	entry := a.Encounter.Entry
	if len(c.Marks) == 0 {
		if n := utf8.RuneCountInString(c.Reason); n < watchlist.MinFamilyReason || n > watchlist.MaxNote {
			return invalid("/reason", "required", "say why, in 10 to 300 characters")
		}
		old, err := s.tx.Clearance(entry, a.ID)
		if found, err = exists(err); !found || err != nil {
			return command.Result{Code: command.NotFound}, err
		}
		return command.Result{Code: command.OK, Entry: entry, Adjudication: a.ID}, s.tx.DropClearance(old)
	}
	c.Entry, c.By, c.At = entry, s.env.Actor, s.now
	if a.Status != watchlist.VerdictNotSamePerson || a.Document {
		return refused(command.BadTransition)
	}
	if v := c.Validate(s.now); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
	}
	if err := s.queue(c.Until, registry.DueClearance, registry.ClearanceKey(entry, a.ID)); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: entry, Adjudication: a.ID}, s.tx.PutClearance(c)
}

// unclear forgets the traveller of a record that does not say any more that they are
// another person.
func (s *step) unclear(a *watchlist.Adjudication) error {
	if a.Status == watchlist.VerdictNotSamePerson {
		return nil
	}
	c, err := s.tx.Clearance(a.Encounter.Entry, a.ID)
	if found, err := exists(err); !found || err != nil {
		return err
	}
	return s.tx.DropClearance(c)
}

// expireClearance deletes a clearance whose time is over.
func (s *step) expireClearance(key []byte) error {
	c, found, err := optional(s.tx.ClearanceAt(key))
	if err != nil || !found || c.Until > s.now {
		return err // a longer one has a line of its own
	}
	return s.tx.DropClearance(c)
}
