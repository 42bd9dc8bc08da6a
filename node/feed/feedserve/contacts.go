package feedserve

import (
	"context"
	"encoding/hex"
	"strconv"
	"time"

	"golang.org/x/time/rate"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// A node keeps each edge post's last request in memory. It records at once what has changed at a post. That a post has merely
// asked again is collected by the leader, and recorded with the tick that renews the feeds anyway.
//
// A linked post always waits for news on an open connection. That this connection has broken is a change too.

const (
	// A node records changes newsBurst times in a row, and then once in newsEvery, whatever its posts report.
	newsBurst = 20
	newsEvery = 5 * time.Second
	// recordedWithin is how far a recorded contact lags at most while the cluster can write.
	recordedWithin = 3 * heartbeat
	// clockStep is by how many seconds a post's clock must move before that is a change. A slow link delays a request by less.
	clockStep = 30
	// retryWithin is how long a post may take to ask again after a mere hiccup, which is then not recorded.
	retryWithin = 2 * time.Second
)

// noteContact notes an edge post's request for news. It reports whether the post has named a state that is not known here.
func (s *Server) noteContact(ctx context.Context, r *request) (wantsState bool) {
	root, _ := hex.DecodeString(r.q.Get("root")) // checkHistory has refused a malformed root.
	claim := &feed.Checkpoint{Epoch: r.number("epoch"), Size: r.number("from"), Root: root}
	_, hasOtherHistory := s.compareHistory(r.to, claim)
	if hasOtherHistory && s.cfg.CatchUp != nil {
		// This node may merely be behind, and must then not tell the others that the post is at fault.
		if s.catchUp(ctx) != nil {
			return false
		}
		_, hasOtherHistory = s.compareHistory(r.to, claim)
	}
	f, err := s.head(r.to)
	if err != nil {
		return false
	}
	now, _ := s.Clock()
	s.mu.Lock()
	defer s.mu.Unlock()
	last := r.post.Contact
	if own := s.contacts[r.to]; own.Feed == r.post.Feed && own.Supersedes(last, now.UnixMilli()) {
		last = own
	}
	contact := readContact(r, &f, last, hasOtherHistory, now)
	s.contacts[r.to], r.contactAt = contact, contact.At
	if hasChanged(r.post.Contact, contact) {
		s.hasNews.Store(true)
	}
	return r.q.Has("same") && !contact.HasState()
}

// noteBreak notes that the connection of a waiting post has broken, unless the post asks this node again within retryWithin.
func (s *Server) noteBreak(r *request) {
	if level, err := s.cfg.Registry.Level(); err != nil || level < command.CountryLevel || r.contactAt == 0 {
		return
	}
	now, _ := s.Clock()
	time.AfterFunc(retryWithin, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if c := s.contacts[r.to]; c.At == r.contactAt {
			// One millisecond supersedes the record of the same request, and no later request to another node.
			c.At, c.BrokenAt = c.At+1, now.UnixMilli()
			s.contacts[r.to] = c
			s.hasNews.Store(true)
		}
	})
}

// readContact returns the contact that follows last after a request for news.
func readContact(r *request, f *registry.Feed, last watchlist.PostContact, hasOtherHistory bool, now time.Time) watchlist.PostContact {
	c := watchlist.PostContact{
		Feed: r.post.Feed, At: now.UnixMilli(), CurrentAt: last.CurrentAt,
		Epoch: r.number("epoch"), Size: r.number("from"), Lacks: r.number("lacks"), ClockInDoubt: r.q.Has("doubt"),
	}
	if !c.Supersedes(last, c.At) {
		c.At = last.At + 1 // The clock of the node that was asked before is a little ahead.
	}
	c.HomeAddresses = ReadAddressDigests(r.q.Get("dials"))
	c.RefusesFeed = r.q.Has("quarantine") || hasOtherHistory
	switch {
	case r.q.Has("held") && !c.RefusesFeed:
		c.Held = c.Size
	case c.Epoch == last.Epoch:
		c.Held = min(last.Held, c.Size)
	}
	isWhole := c.Epoch == f.Epoch && c.Held == f.Size && c.Lacks == 0
	if isWhole && !c.RefusesFeed && f.UnconfirmedAt == 0 {
		c.CurrentAt = c.At
	}
	clock, err := strconv.ParseInt(r.q.Get("clock"), 10, 40)
	if err != nil {
		return c
	}
	c.State, c.StateMark = readPostState(r.q, last)
	if !c.HasState() {
		return c
	}
	c.ClockAhead = clock - now.Unix()
	if moved := c.ClockAhead - last.ClockAhead; max(moved, -moved) < clockStep {
		c.ClockAhead = last.ClockAhead
	}
	if c.State.Unsent > 0 {
		c.UnsentSince = c.At
		if last.UnsentSince > 0 {
			c.UnsentSince = min(last.UnsentSince, c.At)
		}
	}
	return c
}

// renewContact notes that an edge post fetches a part of its feed. On a slow link it may not ask for news for a long time.
func (s *Server) renewContact(g guest) {
	now, _ := s.Clock()
	s.mu.Lock()
	defer s.mu.Unlock()
	if c, ok := s.contacts[g.to]; ok && c.At >= g.post.Contact.At {
		c.At, c.BrokenAt = max(c.At, now.UnixMilli()), 0
		s.contacts[g.to] = c
	}
}

// hasChanged reports whether a contact says more than that the post still asks.
func hasChanged(recorded, c watchlist.PostContact) bool {
	if max(c.At-recorded.At, recorded.At-c.At, c.CurrentAt-recorded.CurrentAt) > recordedWithin.Milliseconds() {
		return true
	}
	c.At, c.CurrentAt = recorded.At, recorded.CurrentAt
	return c != recorded
}

// findUnrecorded returns this node's contact with a post, and whether it is later than the recorded one.
func (s *Server) findUnrecorded(post *watchlist.EdgePost) (watchlist.PostContact, bool) {
	now, _ := s.Clock()
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.contacts[feed.ID(post.Feed).To()]
	return c, c.Feed == post.Feed && post.RemovedAt == 0 && c.Supersedes(post.Contact, now.UnixMilli())
}

// LastContact returns the recorded contact with a post, which is the same on every node. Only while a change waits to be recorded,
// as without a quorum, it returns this node's own.
func (s *Server) LastContact(post *watchlist.EdgePost) watchlist.PostContact {
	if c, ok := s.findUnrecorded(post); ok && hasChanged(post.Contact, c) {
		return c
	}
	return post.Contact
}

// ListMissingAddresses returns those of a home's addresses that a post did not have at a contact.
func ListMissingAddresses(addresses []string, c watchlist.PostContact) []string {
	return listUnheldAddresses(addresses, c.HomeAddresses)
}

// ListContacts returns this node's contacts that are not recorded yet.
func (s *Server) ListContacts() (contacts []watchlist.PostContact, _ error) {
	posts, err := s.listPosts()
	for i := range posts {
		if c, ok := s.findUnrecorded(&posts[i]); ok {
			contacts = append(contacts, c)
		}
	}
	return contacts, err
}

// refutesBreak reports whether a post whose link is recorded as broken has asked this node since.
func (s *Server) refutesBreak() bool {
	posts, _ := s.listPosts() // Without the posts there is nothing to correct.
	for i := range posts {
		if posts[i].Contact.BrokenAt == 0 {
			continue
		}
		if _, isLater := s.findUnrecorded(&posts[i]); isLater {
			return true
		}
	}
	return false
}

// RecordContacts records what changes at the posts that ask this node, until ctx ends.
func (s *Server) RecordContacts(ctx context.Context) {
	pace := rate.NewLimiter(rate.Every(newsEvery), newsBurst)
	for wait.Beat(ctx, look) {
		hasNews := s.hasNews.Load() || s.refutesBreak()
		if !hasNews || !pace.Allow() {
			continue
		}
		s.hasNews.Store(false)
		contacts, err := s.ListContacts()
		if len(contacts) > 0 {
			_, err = s.apply(ctx, Actor, command.FeedTick{Contacts: &contacts})
		}
		if err != nil {
			s.hasNews.Store(true)
			s.cfg.Logger.Debug("the contacts with edge posts are not recorded yet", "error", err)
		}
	}
}
