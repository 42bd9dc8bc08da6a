package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// caseOpen begins a case. A node may open one for what it noticed; all others are a
// person's. What is noticed again while the clock of such a case runs is added to it;
// afterwards it is a new one.
func (s *step) caseOpen(c *watchlist.Case) (command.Result, error) {
	if c.Export != nil {
		return s.noteExport(c)
	}
	if c.Watch == "" && c.Theft == nil {
		if ok, err := s.administrator(); err != nil || !ok {
			return command.Result{Code: command.PeopleOnly}, err
		}
	}
	all, err := registry.Cases.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if c.EdgePost != "" {
		if p, err := s.tx.EdgePost(c.EdgePost); err != nil || p.RemovedAt > 0 {
			return refuseMissing(err)
		}
	}
	if c.Watch != "" {
		if s.reader >= command.WitnessLevel {
			c.KnownAt = min(c.KnownAt, s.now)
		}
		if r, err := s.noticedAgain(c, all); err != nil || r.Code != "" {
			return r, err
		}
	}
	n := 1
	c.ID = watchlist.NewCaseID(c.Kind, s.now, n)
	for _, x := range all { // in the order of their ids
		if x.ID == c.ID {
			n++
			c.ID = watchlist.NewCaseID(c.Kind, s.now, n)
		}
	}
	steps := c.Steps
	c.Steps, c.MetAt, c.ClosedAt, c.ChangedAt = nil, 0, 0, s.now
	if !c.Kind.Request() {
		c.Due = c.KnownAt + watchlist.IncidentTerm
	}
	if v := c.Validate(s.now); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
	}
	for _, x := range steps[:min(len(steps), 1)] {
		if v := s.remark(c, x); len(v) > 0 {
			return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
		}
	}
	return command.Result{Code: command.OK, Case: c.ID}, registry.Cases.Put(s.tx, *c)
}

// remark adds what somebody, or a node, has to say on a case. A full one takes no more.
func (s *step) remark(c *watchlist.Case, x watchlist.CaseStep) watchlist.ValidationError {
	x.By, x.At, x.Act = s.env.Actor, s.now, watchlist.CaseNote
	v := x.Validate(c)
	if len(v) == 0 {
		c.Take(x)
	}
	return v
}

// noticedAgain adds what a node noticed to the case on the same matter whose clock runs; the
// result has no code when there is none that takes it.
func (s *step) noticedAgain(c *watchlist.Case, all []watchlist.Case) (command.Result, error) {
	for i := range all {
		x := &all[i]
		if x.Watch != c.Watch {
			continue
		}
		again := command.Result{Code: command.OK, Case: x.ID, Replayed: true}
		if len(c.Steps) == 0 || x.Knows(c.Steps[0].ID) {
			return again, nil
		}
		if x.MetAt > 0 || x.ClosedAt > 0 || len(x.Steps) >= watchlist.MaxCaseSteps {
			continue
		}
		if v := s.remark(x, c.Steps[0]); len(v) > 0 {
			return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
		}
		again.Replayed = false
		return again, registry.Cases.Put(s.tx, *x)
	}
	return command.Result{}, nil
}

// caseAdd adds what a person did about a case.
func (s *step) caseAdd(a *command.CaseAdd) (command.Result, error) {
	if ok, err := s.administrator(); err != nil || !ok {
		return command.Result{Code: command.PeopleOnly}, err
	}
	c, err := registry.Cases.Get(s.tx, a.ID)
	if err != nil {
		return refuseMissing(err)
	}
	if c.Knows(a.Step.ID) {
		return command.Result{Code: command.OK, Case: c.ID, Replayed: true}, nil
	}
	if a.Step.Act == watchlist.CaseHarmless || a.Step.Act == watchlist.CaseClosed {
		if own, err := s.accused(&c); err != nil || own {
			return command.Result{Code: command.SamePerson}, err
		}
	}
	if v := a.Step.Validate(&c); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
	}
	a.Step.By, a.Step.At = s.env.Actor, s.now
	if !c.Take(a.Step) {
		return refused(command.BadTransition)
	}
	if c.ClosedAt > 0 {
		if err := s.queue(c.KeepUntil(), registry.DueCase, []byte(c.ID)); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK, Case: c.ID}, registry.Cases.Put(s.tx, c)
}

// maxMakers bounds how far back the maker of a key that a key has made is looked for.
const maxMakers = 16

// accused reports whether a case is about what the actor did, by their account or by a key
// that they made, themselves or with another key.
func (s *step) accused(c *watchlist.Case) (bool, error) {
	who := c.Accused()
	for range maxMakers {
		if who == "" || who == s.env.Actor {
			return who != "", nil
		}
		k, err := registry.APIKeys.Get(s.tx, watchlist.KeyID(who))
		if found, err := exists(err); err != nil || !found {
			return false, err
		}
		who = k.By
	}
	return false, nil
}

// expireCase deletes a closed case whose time is over.
func (s *step) expireCase(id watchlist.CaseID) error {
	_, err := registry.Cases.Get(s.tx, id)
	if found, err := exists(err); !found || err != nil {
		return err
	}
	return registry.Cases.Drop(s.tx, id)
}

// canaryPut marks an entry of this country as one that nobody has business with, or no more.
func (s *step) canaryPut(c *command.CanaryPut) (command.Result, error) {
	x := c.Canary
	known, _, err := optional(registry.Canaries.Get(s.tx, x.Entry))
	if err != nil || known.By == watchlist.ByHome {
		return command.Result{Code: command.OK, Entry: x.Entry}, err // An edge post cannot change a decoy of its home.
	}
	e, found, err := optional(s.tx.Entry(x.Entry))
	switch {
	case err != nil:
		return command.Result{}, err
	case c.Drop:
		return command.Result{Code: command.OK, Entry: x.Entry}, registry.Canaries.Drop(s.tx, x.Entry)
	case !found:
		return refused(command.NotFound)
	case e.Origin.Country != s.setup.origin.Country:
		return refused(command.ForeignOrigin)
	case x.Reason == "" || s.exceedsShort(x.Reason):
		return invalid("/reason", "required", "1 to 200 bytes")
	}
	x.By, x.At = s.env.Actor, s.now
	return command.Result{Code: command.OK, Entry: x.Entry}, registry.Canaries.Put(s.tx, x)
}
