package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// copyHomeNotes changes an edge post's copies of its home's notes. They lie where the home's lie, so the same code reads both.
func (s *step) copyHomeNotes(c command.HomeNotes) (command.Result, error) {
	if !s.setup.home {
		return refused(command.NotFound)
	}
	for _, n := range c.Drop {
		if err := s.dropHomeNote(n); err != nil {
			return command.Result{}, err
		}
	}
	for _, n := range c.Put {
		if err := s.putHomeNote(n); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

func (s *step) dropHomeNote(n watchlist.PostNote) error {
	switch {
	case n.Clearance != nil:
		return registry.Clearances.Remove(s.tx, *n.Clearance)
	case n.Unconfirmed != nil:
		return registry.Clearances.Remove(s.tx, *n.Unconfirmed)
	case n.Decision != nil:
		return registry.Journal.Drop(s.tx, n.Decision.Key())
	case n.Arrest != nil:
		return registry.Arrests.Drop(s.tx, registry.StopKey(n.Arrest.Entry, n.Arrest.Record))
	case n.Hold != nil:
		return registry.Holds.Drop(s.tx, registry.StopKey(n.Hold.Person, n.Hold.Record))
	case n.Terms != nil:
		return s.putPostTerms(watchlist.PostTerms{})
	case n.Family != nil:
		return s.withdrawHomeFamily(n.Family.Number)
	}
	return registry.Canaries.Drop(s.tx, n.Decoy)
}

func (s *step) putHomeNote(n watchlist.PostNote) error {
	switch c := cmp.Or(n.Clearance, n.Unconfirmed); {
	case len(n.Key()) > watchlist.MaxShort:
		return nil // No ids are so long, and the registry bounds its keys.
	case c != nil && c.Until > s.now:
		if err := s.queue(c.Until, registry.DueClearance, registry.StopKey(c.Entry, c.Adjudication)); err != nil {
			return err
		}
		return registry.Clearances.Put(s.tx, *c)
	case c != nil:
		return registry.Clearances.Remove(s.tx, *c)
	case n.Decision != nil:
		return registry.Journal.Put(s.tx, *n.Decision)
	case n.Arrest != nil:
		return registry.Arrests.Put(s.tx, *n.Arrest)
	case n.Hold != nil:
		return registry.Holds.Put(s.tx, *n.Hold)
	case n.Family != nil:
		return s.repeatHomeFamily(*n.Family)
	case n.Terms != nil:
		return s.putPostTerms(*n.Terms)
	case n.Decoy != "":
		return registry.Canaries.Put(s.tx, watchlist.Canary{Entry: n.Decoy, By: watchlist.ByHome, At: s.now})
	}
	return nil
}

// repeatHomeFamily adds a change of the home to this post's own history of spelling families, in which the post's changes stay.
func (s *step) repeatHomeFamily(c watchlist.FamilyChange) error {
	// A home that was restored may use a number again.
	if err := s.withdrawHomeFamily(c.Number); err != nil {
		return err
	}
	list, err := registry.FamilyChanges.List(s.tx)
	if err != nil {
		return err
	}
	c.HomeNumber = c.Number
	if c.Change != 0 {
		c.Change = findHomeFamily(list, c.Change)
		if c.Change == 0 {
			return nil
		}
	}
	return registry.FamilyChanges.Put(s.tx, s.acceptFromHome(list, c))
}

// withdrawHomeFamily withdraws the change that repeats one of the home, and the changes that rest on it.
func (s *step) withdrawHomeFamily(homeNumber uint64) error {
	list, err := registry.FamilyChanges.List(s.tx)
	number := findHomeFamily(list, homeNumber)
	if err != nil || number == 0 {
		return err
	}
	for _, gone := range slices.Backward(list) {
		isConcerned := gone.Number == number || gone.Change == number
		if !isConcerned || !gone.InForce() {
			continue
		}
		withdrawal := s.acceptFromHome(list, watchlist.FamilyChange{Kind: watchlist.FamilyWithdraw, Change: gone.Number})
		list = append(list, withdrawal)
		gone.WithdrawnBy = withdrawal.Number
		for _, c := range []watchlist.FamilyChange{gone, withdrawal} {
			if err := registry.FamilyChanges.Put(s.tx, c); err != nil {
				return err
			}
		}
	}
	return nil
}

// findHomeFamily returns the number of the change in force that repeats one of the home, or 0.
func findHomeFamily(list []watchlist.FamilyChange, homeNumber uint64) uint64 {
	repeats := func(c watchlist.FamilyChange) bool {
		return c.HomeNumber > 0 && c.HomeNumber == homeNumber && c.InForce()
	}
	return uint64(slices.IndexFunc(list, repeats) + 1)
}

// acceptFromHome completes c as the next change of list. Two people have decided on it at home.
func (s *step) acceptFromHome(list []watchlist.FamilyChange, c watchlist.FamilyChange) watchlist.FamilyChange {
	const why = "decided at the home cluster"
	c.Number, c.Version, c.Status = uint64(len(list))+1, watchlist.FamilyVersion(list)+1, watchlist.FamilyAccepted
	c.Source, c.Justification, c.Reason = why, why, why
	c.ProposedBy, c.ProposedAt, c.ProposedIndex = watchlist.ByHome, s.now, s.index
	c.ReviewedBy, c.ReviewedAt, c.ReviewedIndex = watchlist.ByHome, s.now, s.index
	s.families = true
	return c
}
