package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/level10"
	"vigie/watchlist/stop/lifecycle"
)

// adjudicate adds findings: that of a person at work, or those that a node's audit log
// holds and that were not sent on yet.
func (s *step) adjudicate(c *command.Adjudicate) (command.Result, error) {
	if !s.setup.done {
		return refused(command.ForeignOrigin)
	}
	if c.Node == "" {
		return s.takeLiveVerdict(c.Findings)
	}
	out := command.Result{Code: command.OK}
	for i := range c.Findings {
		r, err := s.finding(&c.Findings[i])
		if err != nil {
			return command.Result{}, err
		}
		r.Index = s.index
		out.Items = append(out.Items, r)
	}
	before, err := s.tx.SentOn(c.Node)
	if err != nil || c.Seq <= before {
		return out, err
	}
	return out, s.tx.PutSentOn(c.Node, c.Seq)
}

// takeLiveVerdict adds the verdict of a person at work, and then refers the traveller's other leads that follow it.
func (s *step) takeLiveVerdict(findings []watchlist.Finding) (command.Result, error) {
	isMalformed := len(findings) == 0
	for i, f := range findings {
		isMalformed = isMalformed || f.Step == nil || f.Step.Kept || f.Basis != nil || f.IsOtherLead != (i > 0)
	}
	if isMalformed {
		return invalid("/findings", "required", "without a node there is one verdict, given now")
	}
	if slices.ContainsFunc(findings, func(f watchlist.Finding) bool { return f.Step.By != s.env.Actor }) {
		return refused(command.PeopleOnly)
	}
	result, err := s.finding(&findings[0])
	for i := 1; i < len(findings) && err == nil && result.Code == command.OK; i++ {
		_, err = s.finding(&findings[i])
	}
	return result, err
}

// finding adds to the record of a candidate, which it may open. One that is sent again
// changes nothing.
func (s *step) finding(f *watchlist.Finding) (command.Result, error) {
	if v := f.Validate(); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
	}
	a, found, err := s.adjudication(&f.Encounter)
	if err != nil {
		return command.Result{}, err
	}
	if found && lifecycle.Knows(&a, f) && !planted.Alive(planted.DoubleVerdict) {
		return s.adjudicated(&a, true), nil
	}
	signed := *f
	if f.Step != nil && f.Basis == nil {
		signed.Step = new(*f.Step)
		if code, err := s.signs(signed.Step); err != nil || code != command.OK {
			return command.Result{Code: code}, err
		}
	}
	if s.reader < command.StopsLevel {
		return s.takeFindingAtLevel10(&a, &signed)
	}
	if !found && f.Search != nil {
		return refused(command.NotFound)
	}
	return s.takeFinding(&a, &signed)
}

func refuseVerdict(refusal watchlist.VerdictRefusal) (command.Result, error) {
	switch refusal {
	case watchlist.VerdictSamePerson:
		return refused(command.SamePerson)
	case watchlist.VerdictDecided:
		return refused(command.BadTransition)
	}
	return invalid("/verdict", "too_many", "the record is full")
}

// storeAdjudication stores a changed record at the end of the order of changes, and renews what depends on it.
func (s *step) storeAdjudication(a *watchlist.Adjudication) (command.Result, error) {
	if err := s.placeAdjudication(a); err != nil {
		return command.Result{}, err
	}
	if err := s.updateDependents(a); err != nil {
		return command.Result{}, err
	}
	if err := s.reportHit(a); err != nil {
		return command.Result{}, err
	}
	a.Gap.IsUnannounced = isHeldBack(a)
	if err := s.keepExhibit(a); err != nil {
		return command.Result{}, err
	}
	return s.adjudicated(a, false), s.tx.PutAdjudication(*a)
}

// placeAdjudication gives a record the next place in the order of changes, and queues its deletion.
func (s *step) placeAdjudication(a *watchlist.Adjudication) error {
	s.placed++
	a.ChangedAt, a.Index, a.Place = s.now, s.index, s.placed
	return s.queue(a.KeepUntil(), registry.DueAdjudication, []byte(a.ID))
}

// updateDependents renews the arrest, the hold, the siblings and the term of the extract of a record that is about to be stored.
func (s *step) updateDependents(a *watchlist.Adjudication) error {
	if !s.hasLifecycle() || isHeldBack(a) {
		return nil
	}
	old, found, err := optional(s.tx.Adjudication(a.ID))
	if err != nil {
		return err
	}
	if found {
		if err := registry.Arrests.Drop(s.tx, registry.StopKey(old.EntryID(), a.ID)); err != nil {
			return err
		}
	}
	if err := s.replaceHold(&old, a); err != nil {
		return err
	}
	arrest, isArrest := lifecycle.FindArrest(a)
	if s.reader < command.StopsLevel {
		arrest, isArrest = level10.FindArrest(a)
		// A record without an extract is new, or is from before feature level 10.
		if old.Compared == nil && len(a.Siblings) == 0 {
			if a.Siblings, err = lifecycle.FindSiblings(a, s.tx); err != nil {
				return err
			}
		}
		if err := s.updateSiblings(a); err != nil {
			return err
		}
	}
	if isArrest {
		if err := registry.Arrests.Put(s.tx, arrest); err != nil {
			return err
		}
	}
	until := level10.KeepComparedUntil(a)
	if until <= s.now {
		a.DropExtracts()
	}
	if !a.HasExtract() || until >= a.KeepUntil() {
		return nil
	}
	return s.queue(until, registry.DueAdjudication, []byte(a.ID))
}

// adjudication gives the record of a candidate, a new one if there is none.
func (s *step) adjudication(e *watchlist.Encounter) (a watchlist.Adjudication, found bool, err error) {
	id := watchlist.NewAdjudicationID(s.setup.origin.Country, e.Query, e.Entry)
	a, err = s.tx.Adjudication(id)
	if found, err = exists(err); found || err != nil {
		return a, found, err
	}
	a, err = s.tx.OpenAdjudication(id, e, s.now)
	if s.reader < command.CustodyLevel {
		a.Specimen, a.BorrowsPhotos = false, false
	}
	if a.Document && s.reader < command.ReferralsLevel {
		a.Document, a.Action = false, ""
	}
	if err == nil && s.reader >= command.StopsLevel {
		a.Service, err = s.findSearchingService(e.By)
	}
	if err == nil {
		a.Gap, err = s.findGapOf(e)
	}
	return a, false, err
}

// signs sets role and time of a verdict that is given now: only the account of an
// officer, or of somebody above, gives one; a key only refers. What was kept was checked when it was.
func (s *step) signs(v *watchlist.VerdictStep) (command.Code, error) {
	if v.Kept {
		v.At = min(v.At, s.now)
		return command.OK, nil
	}
	u, err := registry.Users.Get(s.tx, watchlist.UserID(v.By))
	found, err := exists(err)
	if err != nil {
		return "", err
	}
	if !found && s.reader >= command.StopsLevel {
		return s.signReferralOfKey(v)
	}
	isShutOut := u.Disabled && !planted.Alive(planted.DisabledDecides)
	if !found || isShutOut || u.Role != watchlist.RoleOfficer && !u.Role.SecondLine() {
		return command.PeopleOnly, nil
	}
	v.Role, v.At = u.Role, s.now
	return command.OK, nil
}

// signReferralOfKey lets a key pass a traveller on. Whatever its role, it counts as an officer, so it opens no decided record.
func (s *step) signReferralOfKey(v *watchlist.VerdictStep) (command.Code, error) {
	key, _, err := optional(registry.APIKeys.Get(s.tx, watchlist.KeyID(v.By)))
	searches := key.Role == watchlist.RoleOfficer || key.Role.SecondLine()
	if err != nil || !searches || key.Revoked || v.Verdict != watchlist.VerdictPossible || v.Corrected {
		return command.PeopleOnly, err
	}
	v.Role, v.At = watchlist.RoleOfficer, s.now
	return command.OK, nil
}

// adjudicated is the result of a finding; replayed tells that it was there before.
func (s *step) adjudicated(a *watchlist.Adjudication, replayed bool) command.Result {
	return command.Result{
		Code: command.OK, Entry: a.Encounter.Entry, Adjudication: a.ID, Status: a.Status, Awaits: a.Awaits, Replayed: replayed,
		Single: s.guarded() && a.Single(), Reason: string(a.Ended),
	}
}

// keepExhibit has the entry kept as it stood when it came up, if it still stands so. What
// another country's looked like is its owner's to tell.
func (s *step) keepExhibit(a *watchlist.Adjudication) error {
	if s.reader < command.RecordsLevel || a.Encounter.Entry.Origin() != s.setup.origin.Country {
		return nil // by an old reader, some member would not
	}
	e, err := s.tx.Entry(a.Encounter.Entry)
	if found, err := exists(err); !found || err != nil {
		return err
	}
	_, err = registry.Exhibits.Get(s.tx, registry.ExhibitKey(e.ID, a.Encounter.Revision))
	kept, err := exists(err)
	if err != nil || !kept && e.Revision != a.Encounter.Revision {
		return err
	}
	key, err := s.tx.KeepExhibit(e.ID, a.Encounter.Revision, a.KeepUntil())
	if err != nil || key == nil {
		return err
	}
	return s.queue(a.KeepUntil(), registry.DueExhibit, key)
}

// expireExhibit deletes an earlier version whose time is over.
func (s *step) expireExhibit(key []byte) error {
	x, err := registry.Exhibits.Get(s.tx, key)
	found, err := exists(err)
	if err != nil || !found || x.Until > s.now {
		return err // a longer one has a line of its own
	}
	return registry.Exhibits.Drop(s.tx, key)
}

// expireAdjudication deletes a record whose time is over; it stays counted. Each change
// has put a line of its own into the queue.
func (s *step) expireAdjudication(id watchlist.AdjudicationID) error {
	a, err := s.tx.Adjudication(id)
	found, err := exists(err)
	if err != nil || !found {
		return err
	}
	if a.KeepUntil() > s.now {
		return s.expireCompared(a)
	}
	c, err := registry.Clearances.Get(s.tx, registry.StopKey(a.EntryID(), id))
	if rests, err := exists(err); err != nil || rests && c.Until > s.now {
		// It can be withdrawn, and explained, as long as it holds.
		return errors.Join(err, s.queue(c.Until, registry.DueAdjudication, []byte(id)))
	}
	if s.reader >= command.RecordsLevel {
		if t, ok := watchlist.TallyVerdict(&a); ok {
			if err := s.tx.AddTally(t); err != nil {
				return err
			}
		}
	}
	if err := errors.Join(registry.Arrests.Drop(s.tx, registry.StopKey(a.EntryID(), id)),
		s.replaceHold(&a, &watchlist.Adjudication{})); err != nil {
		return err
	}
	return s.tx.DropAdjudication(id)
}

// expireCompared deletes a record's extract of its entry if that extract's time is over.
func (s *step) expireCompared(a watchlist.Adjudication) error {
	if !a.HasExtract() || level10.KeepComparedUntil(&a) > s.now {
		return nil
	}
	a.DropExtracts()
	return s.tx.PutAdjudication(a)
}
