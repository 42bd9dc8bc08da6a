package fsm

import (
	"math"
	"slices"
	"unicode/utf8"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// clear remembers the traveller of an adjudication as another person, or forgets them.
func (s *step) clear(c watchlist.Clearance) (command.Result, error) {
	a, found, err := optional(s.tx.Adjudication(c.Adjudication))
	if err != nil {
		return command.Result{}, err
	}
	role, err := s.findClearingRole(&a)
	if err != nil {
		return command.Result{}, err
	}
	switch {
	case !role.SecondLine():
		return refused(command.PeopleOnly)
	case !found && len(c.Marks) == 0 && s.hasRestores():
		return s.revokeWithoutRecord(c)
	case !found:
		return refused(command.NotFound)
	}
	entry := a.EntryID()
	if len(c.Marks) == 0 {
		if n := utf8.RuneCountInString(c.Reason); n < watchlist.MinFamilyReason || n > watchlist.MaxNote {
			return invalid("/reason", "required", "say why, in 10 to 300 characters")
		}
		old, err := registry.Clearances.Get(s.tx, registry.StopKey(entry, a.ID))
		if found, err = exists(err); !found || err != nil {
			return command.Result{Code: command.NotFound}, err
		}
		if !watchlist.SameAccount(old.By, s.env.Actor) {
			if err := s.noteRevocation(&a); err != nil {
				return command.Result{}, err
			}
		}
		return s.revoke(old)
	}
	c.Entry, c.By, c.At, c.Unconfirmed = entry, s.env.Actor, s.now, false
	if c.Grounds = nil; s.hasCases() {
		c.Grounds = lifecycle.ListGrounds(&a)
	}
	if a.Status != watchlist.VerdictNotSamePerson || a.Document {
		return refused(command.BadTransition)
	}
	if v := c.Validate(s.now); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v[:min(len(v), maxFields)]}, nil
	}
	if s.hasLifecycle() {
		if refusal, err := s.checkClearance(&a, &c, role); err != nil || refusal.Code != command.OK {
			return refusal, err
		}
	}
	if err := s.reviewAfterRevocation(&a); err != nil {
		return command.Result{}, err
	}
	if err := s.queue(c.Until, registry.DueClearance, registry.StopKey(entry, a.ID)); err != nil {
		return command.Result{}, err
	}
	if err := registry.Clearances.Put(s.tx, c); err != nil {
		return command.Result{}, err
	}
	if err := s.journalClearance(&c, false); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: entry, Adjudication: a.ID}, s.reportClearance(a.ID)
}

// revoke ends a clearance at a person's word.
func (s *step) revoke(c watchlist.Clearance) (command.Result, error) {
	if err := s.journalClearance(&c, true); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: c.Entry, Adjudication: c.Adjudication}, s.dropClearance(c)
}

// revokeWithoutRecord revokes a clearance that a post has returned, and whose record a restore has lost.
func (s *step) revokeWithoutRecord(c watchlist.Clearance) (command.Result, error) {
	if !c.Entry.Valid() {
		return refused(command.NotFound)
	}
	old, err := registry.Clearances.Get(s.tx, registry.StopKey(c.Entry, c.Adjudication))
	if err != nil {
		return refuseMissing(err)
	}
	return s.revoke(old)
}

// noteRevocation notes that somebody has revoked the clearance that another person gave on a record.
func (s *step) noteRevocation(a *watchlist.Adjudication) error {
	if !s.hasReversals() {
		return nil
	}
	a.Revoked = true
	_, err := s.storeAdjudication(a)
	return err
}

// reviewAfterRevocation asks for a review of a new clearance if one on the same entry was revoked within 30 days. Nothing is left of
// that traveller, so it may have been another.
func (s *step) reviewAfterRevocation(a *watchlist.Adjudication) error {
	if !s.hasReversals() {
		return nil
	}
	recent, err := s.tx.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Entry: a.EntryID(),
		ChangedSince: s.now - watchlist.WatchHit, Limit: math.MaxInt32,
	})
	if err != nil || !slices.ContainsFunc(append(recent, *a), func(x watchlist.Adjudication) bool { return x.Revoked }) {
		return err
	}
	a.OverruledBy = s.env.Actor
	_, err = s.storeAdjudication(a)
	return err
}

// findClearingRole returns the role in which the sender may clear a record's traveller, or "". An appointed account of an edge post
// is a supervisor for that post's records. It never speaks for an entry's owner, since the post itself sets its role and service.
func (s *step) findClearingRole(a *watchlist.Adjudication) (watchlist.Role, error) {
	name, account := watchlist.SplitAccount(s.env.Actor)
	if name == "" || s.reader < command.StopsLevel {
		u, _, err := optional(registry.Users.Get(s.tx, watchlist.UserID(s.env.Actor)))
		if err != nil || u.Disabled {
			return "", err
		}
		return u.Role, nil
	}
	post, _, err := optional(s.tx.EdgePost(name))
	stoppedAt, _ := watchlist.SplitAccount(a.Encounter.By)
	author := watchlist.FindPostAccount(post.Accounts, account)
	if err != nil || stoppedAt != name || post.RemovedAt > 0 || !author.MayDecide() || author.Left {
		return "", err
	}
	return watchlist.RoleSupervisor, nil
}

// checkClearance notes in a new clearance whether the entry's owner gives it, and checks it against the entry as it is now.
func (s *step) checkClearance(a *watchlist.Adjudication, c *watchlist.Clearance, role watchlist.Role) (command.Result, error) {
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return command.Result{}, err
	}
	if alert.Entry == nil && alert.Ended == "" {
		return command.Result{Code: command.OK}, nil // The entry is a provisional one. Each search on its node checks the clearance.
	}
	if !lifecycle.CanClear(a, alert) {
		return refused(command.BadTransition)
	}
	by, err := s.from()
	if err != nil {
		return command.Result{}, err
	}
	service := watchlist.Origin{Country: s.setup.origin.Country, Authority: by.service}
	c.ByOwner = role == watchlist.RoleAdministrator && s.sameOwner(service, alert.Entry.Origin)
	if lifecycle.IsBarred(c, alert.Entry, s.now) {
		return invalid("/documents", "listed_document", "the entry lists this document: ask its owner to correct the entry; "+
			"if the wanted person misuses the traveller's identity, an administrator of the owner clears it as a misused identity")
	}
	return command.Result{Code: command.OK}, nil
}

// putEntry stores an entry or a copy. If it contradicts the version before, its clearances end: they were about another identity.
func (s *step) putEntry(e *watchlist.Entry) error {
	if err := s.dropStaleClearances(e); err != nil {
		return err
	}
	return s.tx.PutEntry(e)
}

func (s *step) dropStaleClearances(e *watchlist.Entry) error {
	if !s.hasLifecycle() {
		return nil
	}
	clearances, err := registry.Clearances.Select(s.tx, e.ID)
	if err != nil {
		return err
	}
	if len(clearances) == 0 {
		return nil
	}
	old, err := s.tx.SentCopy(e.ID)
	if err != nil {
		return err
	}
	// A partner's entry that comes back may have changed in any way.
	if old.Entry == nil || lifecycle.Contradicts(e, old.Entry) {
		for _, c := range clearances {
			if err := s.dropClearance(c); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *step) dropClearance(c watchlist.Clearance) error {
	if err := registry.Clearances.Remove(s.tx, c); err != nil {
		return err
	}
	return s.reportClearance(c.Adjudication)
}

// reportClearance tells the owner of a partner's entry that a record's clearance has begun or ended.
func (s *step) reportClearance(id watchlist.AdjudicationID) error {
	a, found, err := optional(s.tx.Adjudication(id))
	if err != nil || !found || !s.hasLifecycle() {
		return err
	}
	return s.reportHit(&a)
}

// unclear forgets the traveller of a record that does not say any more that they are
// another person.
func (s *step) unclear(a *watchlist.Adjudication, entry watchlist.EntryID) error {
	if a.Status == watchlist.VerdictNotSamePerson {
		return nil
	}
	c, err := registry.Clearances.Get(s.tx, registry.StopKey(entry, a.ID))
	if found, err := exists(err); !found || err != nil {
		return err
	}
	if err := s.journalClearance(&c, true); err != nil {
		return err
	}
	return registry.Clearances.Remove(s.tx, c)
}

// expireClearance deletes a clearance whose time is over.
func (s *step) expireClearance(key []byte) error {
	c, found, err := optional(registry.Clearances.Get(s.tx, key))
	if err != nil || !found || c.Until > s.now {
		return err // a longer one has a line of its own
	}
	return registry.Clearances.Remove(s.tx, c)
}
