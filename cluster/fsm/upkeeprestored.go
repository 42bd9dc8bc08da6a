package fsm

import (
	"cmp"
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// noteRestored asks for a person's word on everybody whom an earlier state has brought back, and ends its invitations.
func (s *step) noteRestored(c command.StateRestored) (command.Result, error) {
	restoration := registry.Restoration{At: s.now}
	if c.Rollback != nil {
		if r, err := s.forkFeeds(c.Rollback); err != nil || r.Code != command.OK {
			return r, err
		}
		restoration.ProvedBy = feed.ID(c.Rollback.Feed).To()
		restoration.StopsBrowsing = s.hasDismissals()
	}
	for _, f := range s.feeds {
		if f.ID.Post() != "" && !f.Ended && f.UnconfirmedAt == 0 {
			s.splitLog(s.listSharers(f)...)
			f.UnconfirmedAt, f.changed = s.now, true
		}
	}
	if err := s.endInvitations(); err != nil {
		return command.Result{}, err
	}
	if c.HoldsAccess || restoration.StopsBrowsing {
		if err := s.holdAccess(c.Rollback != nil); err != nil {
			return command.Result{}, err
		}
	}
	if s.hasRestores() {
		if err := s.doubtDecisions(min(c.From, s.now)); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, registry.LastRestoration.Put(s.tx, restoration)
}

// doubtDecisions marks all that a person may have decided otherwise since a time, and asks the edge posts for what they know of it.
func (s *step) doubtDecisions(from int64) error {
	if from == 0 {
		from = s.estimateLastCommonTime()
	}
	for _, f := range s.feeds {
		if f.ID.Post() != "" && !f.Ended {
			f.OwesSince, f.changed = min(cmp.Or(f.OwesSince, from), from), true
		}
	}
	clearances, errClearances := registry.Clearances.List(s.tx)
	terms, errTerms := s.tx.PostTerms()
	if err := errors.Join(errClearances, errTerms); err != nil {
		return err
	}
	for _, c := range clearances {
		c.Unconfirmed = true
		if err := registry.Clearances.Put(s.tx, c); err != nil {
			return err
		}
	}
	terms.RestoredTo = min(cmp.Or(terms.RestoredTo, from), from)
	if err := s.putPostTerms(terms); err != nil {
		return err
	}
	return s.markGaps(from)
}

// estimateLastCommonTime returns a time no later than the snapshot to which a node was put back: that of the last leaf which a feed
// has in common with its recipient. Without such a leaf it goes back as far as edge posts remember.
func (s *step) estimateLastCommonTime() int64 {
	var last int64
	for _, f := range s.feeds {
		if f.Ended || f.Fork == nil || f.Fork.Size == 0 {
			continue
		}
		if kept, err := s.tx.FeedLeaf(&f.Feed, f.Fork.Size-1); err == nil && kept.Leaf != nil {
			last = max(last, kept.Leaf.Time)
		}
	}
	return cmp.Or(min(last, s.now), max(s.now-watchlist.KeepJournal, 1))
}

// forkFeeds leaves the feeds as if a backup had been restored when the node was put back to its snapshot.
func (s *step) forkFeeds(c *command.Rollback) (command.Result, error) {
	if f := s.findFeed(c.Feed); f == nil || f.Epoch != c.IfEpoch {
		return refused(command.Conflict) // Another recipient's proof came first.
	}
	border, hasBorder, err := optional(registry.Border.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	epoch := border.Epoch
	if !hasBorder {
		for _, f := range s.feeds {
			epoch = max(epoch, f.Epoch)
		}
	}
	r, err := s.borderEpoch(command.BorderEpoch{IfEpoch: epoch, To: feed.NextEpoch(max(epoch, c.Epoch), s.now)})
	if err != nil || r.Code != command.OK {
		return r, err
	}
	for _, fork := range c.Forks {
		if f := s.findFeed(fork.Feed); f != nil && !s.keepsFork(f) {
			f.Fork = &feed.Fork{Epoch: f.Fork.Epoch, Size: fork.Size, Root: fork.Root}
		}
	}
	return s.feedsLost()
}

// confirmRestored takes a person's word on an edge post, on the clearances, on accounts and keys, or on all but the first two.
func (s *step) confirmRestored(c command.RestoreConfirm) (command.Result, error) {
	restoration, err := registry.LastRestoration.Get(s.tx)
	switch {
	case err != nil:
		return command.Result{}, err
	case restoration.At == 0:
		return invalid("", "not_allowed", "this cluster was not restored, so there is nothing to confirm; a post is confirmed at its home")
	case c.Post != "" && c.Clearances:
		return invalid("/clearances", "not_allowed", "confirm the post first, and then the clearances by themselves")
	case c.Access && (c.Post != "" || c.Clearances):
		return invalid("/access", "not_allowed", "confirm the accounts and keys by themselves")
	case c.Post != "":
		return s.confirmPost(c.Post)
	case c.Clearances:
		return s.confirmClearances()
	}
	if err := s.confirmAccess(); err != nil {
		return command.Result{}, err
	}
	if restoration.StopsBrowsing = false; c.Access {
		return command.Result{Code: command.OK}, registry.LastRestoration.Put(s.tx, restoration)
	}
	terms, err := s.tx.PostTerms()
	if err == nil && terms.RestoredTo != 0 {
		terms.RestoredTo = 0
		err = s.putPostTerms(terms)
	}
	if err != nil {
		return command.Result{}, err
	}
	restoration.Confirmed = true
	return command.Result{Code: command.OK}, registry.LastRestoration.Put(s.tx, restoration)
}

// confirmPost gives an edge post the whole list again, and lets what it has returned count everywhere.
func (s *step) confirmPost(post string) (command.Result, error) {
	f := s.findPostFeed(post)
	if f == nil {
		return invalid("/post", "unknown_value", "no edge post of this name is served: see 'vigie cluster post list'")
	}
	if f.UnconfirmedAt == 0 {
		return command.Result{Code: command.OK}, nil
	}
	f.UnconfirmedAt = 0
	f.walkAgain()
	if !s.hasRestores() {
		return command.Result{Code: command.OK}, nil
	}
	// A refusal comes first, so that no report of the post's records leaves against it.
	result, err := s.repeatReturned()
	if err != nil {
		return result, err
	}
	return result, s.confirmCopies(post)
}

// confirmClearances confirms the restored clearances that no edge post disputes. The result's Revision counts them.
func (s *step) confirmClearances() (command.Result, error) {
	done := command.Result{Code: command.OK}
	clearances, err := registry.Clearances.List(s.tx)
	if err != nil {
		return done, err
	}
	for _, c := range clearances {
		isDisputed, err := s.tx.IsClearanceDisputed(&c)
		if err != nil {
			return done, err
		}
		if !c.Unconfirmed || isDisputed {
			continue
		}
		c.Unconfirmed = false
		done.Revision++
		if err := registry.Clearances.Put(s.tx, c); err != nil {
			return done, err
		}
	}
	return done, nil
}

// isWithheld reports whether a record that a feed has never shown must wait until its edge post is confirmed. The post keeps what it
// has proved to hold. It gives no records of partners back, so these go by the time of its last checkpoint.
func (s *step) isWithheld(f *outFeed, r record) (bool, error) {
	if f.UnconfirmedAt == 0 || r.isSuccessor {
		return false, nil
	}
	id := watchlist.EntryID(r.id())
	if id.Origin() == s.setup.origin.Country {
		mark, _, err := optional(registry.ReturnedItems.Get(s.tx, id))
		return !slices.Contains(mark.From, f.ID.To()), err
	}
	partner, _, err := optional(registry.Partners.Get(s.tx, id.Origin()))
	_, _, changed := r.version()
	return f.Lost == nil || max(changed, partner.AddedAt) > f.Lost.AsOf, err
}

// publishSuccessor shows an unconfirmed post the entry into which one of its entries is merged, or it would let that person go.
func (s *step) publishSuccessor(f *outFeed, e *watchlist.Entry) error {
	if f.UnconfirmedAt == 0 || e == nil || e.End.Into == "" {
		return nil
	}
	into, found, err := optional(s.tx.Entry(e.End.Into))
	if err != nil || !found || into.Status != watchlist.StatusActive {
		return err
	}
	_, err = s.publishTo(f, record{entry: into, unchanged: true, isSuccessor: true})
	return err
}
