package fsm

import (
	"slices"

	"vigie/cluster/feed"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// noteRestored asks for a person's word on everybody whom an earlier state has brought back, and ends its invitations.
func (s *step) noteRestored(c command.StateRestored) (command.Result, error) {
	restoration := registry.Restoration{At: s.now}
	if c.Rollback != nil {
		if r, err := s.forkFeeds(c.Rollback); err != nil || r.Code != command.OK {
			return r, err
		}
		restoration.ProvedBy = feed.ID(c.Rollback.Feed).To()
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
	return command.Result{Code: command.OK}, s.tx.PutRestoration(restoration)
}

// forkFeeds leaves the feeds as if a backup had been restored when the node was put back to its snapshot.
func (s *step) forkFeeds(c *command.Rollback) (command.Result, error) {
	if f := s.findFeed(c.Feed); f == nil || f.Epoch != c.IfEpoch {
		return refused(command.Conflict) // Another recipient's proof came first.
	}
	border, hasBorder, err := optional(s.tx.Border())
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
		if f := s.findFeed(fork.Feed); f != nil && !f.IsHeldBack() {
			f.Fork = &feed.Fork{Epoch: f.Fork.Epoch, Size: fork.Size, Root: fork.Root}
		}
	}
	return s.feedsLost()
}

// confirmRestored gives an edge post the whole list again. Without a post, it notes that everybody else was checked.
func (s *step) confirmRestored(post string) (command.Result, error) {
	restoration, err := s.tx.Restoration()
	if err != nil {
		return command.Result{}, err
	}
	if restoration.At == 0 {
		return invalid("", "not_allowed", "this cluster was not restored, so there is nothing to confirm; a post is confirmed at its home")
	}
	if post == "" {
		restoration.Confirmed = true
		return command.Result{Code: command.OK}, s.tx.PutRestoration(restoration)
	}
	at := slices.IndexFunc(s.feeds, func(f *outFeed) bool { return f.ID.Post() == post && !f.Ended })
	if at < 0 {
		return invalid("/post", "unknown_value", "no edge post of this name is served: see 'vigie cluster post list'")
	}
	if f := s.feeds[at]; f.UnconfirmedAt != 0 {
		f.UnconfirmedAt = 0
		f.walkAgain()
	}
	return command.Result{Code: command.OK}, nil
}

// isWithheld reports whether a record that a feed has never shown must wait until its edge post is confirmed. The post keeps what it
// has proved to hold. It gives no records of partners back, so these go by the time of its last checkpoint.
func (s *step) isWithheld(f *outFeed, r record) (bool, error) {
	if f.UnconfirmedAt == 0 || r.isSuccessor {
		return false, nil
	}
	id := watchlist.EntryID(r.id())
	if id.Origin() == s.setup.origin.Country {
		mark, _, err := optional(s.tx.Returned(id))
		return !slices.Contains(mark.From, f.ID.To()), err
	}
	partner, _, err := optional(s.tx.Partner(id.Origin()))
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
