package fsm

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// atHome reports whether only the home of an edge post writes what a command does: the
// list, what other countries are told of it, and what people decided on it.
func atHome(b command.Body) bool {
	switch b := b.(type) {
	case command.EntryPut, command.EntryBatch, command.BatchUndo, command.ReportPut, command.ReportUndo, command.Erase, command.RulesPropose, command.RulesReview,
		command.BorderPut, command.BorderCertify, command.BorderEpoch, command.SharingPut, command.PartnerPut, command.EdgePostPut,
		command.Clear, command.Acknowledge, command.Disclose, command.AlertOverridePut, command.FollowUpAdd, command.Reencode,
		command.TheftReport, command.BorderReplace, command.EntryMerge, command.SourcePut, command.EditionUndo, command.PartnerDecide,
		command.SentPut:
		return true
	case command.CaseOpen:
		return b.Case.Export != nil // the administrators at home would not learn of it
	case command.Adjudicate:
		return len(b.Findings) > 0 // without any it says how far an audit log was sent on
	}
	return false
}

// edgePostPut invites an edge post.
func (s *step) edgePostPut(c *command.EdgePostPut) (command.Result, error) {
	p := c.Post
	id := feed.ID(p.Feed)
	switch {
	case !s.setup.done:
		return refused(command.ForeignOrigin)
	case !watchlist.ValidPostName(p.Name):
		return invalid("/name", "malformed", "1 to 64 letters, digits, dots, dashes and underscores")
	case id.Post() != p.Name || id.Origin() != s.setup.origin.Country || len(p.SPKI) != 2*sha256.Size:
		return invalid("/feed", "malformed", "not a feed to this post")
	case !watchlist.ValidPostPhone(p.Phone):
		return refusePhone()
	case p.EndsAt <= s.now:
		return refused(command.Expired)
	}
	list, err := s.tx.EdgePosts()
	if err != nil {
		return command.Result{}, err
	}
	present, exists, err := optional(s.tx.EdgePost(p.Name))
	if err != nil || c.Replace && !exists {
		return refuseMissing(err)
	}
	p.Phone, p.Successor = cmp.Or(p.Phone, present.Phone), nil
	if c.Replace && present.JoinedAt > 0 && present.RemovedAt == 0 {
		return s.inviteSuccessor(present, p)
	}
	there := 0
	for _, old := range list {
		if old.RemovedAt > 0 {
			if old.Name == p.Name && old.JoinedAt > 0 {
				// Its machine may still have the list, and is told when it asks.
				if err := s.tx.KeepFormerPost(old); err != nil {
					return command.Result{}, err
				}
			}
			continue
		}
		if there++; old.Name == p.Name {
			if old.JoinedAt > 0 {
				return refused(command.Exists)
			}
			there--
		}
	}
	if there >= watchlist.MaxEdgePosts {
		return invalid("/name", "too_many", "at most 64 edge posts")
	}
	_, found, err := optional(registry.EdgeBorder.Get(s.tx))
	switch {
	case err != nil:
		return command.Result{}, err
	case !found && c.Border == nil:
		return refused(command.NotFound)
	case !found:
		if err := registry.EdgeBorder.Put(s.tx, *c.Border); err != nil {
			return command.Result{}, err
		}
	case c.Border != nil:
		// Somebody else was first, and the invitation names the wrong keys.
		return refused(command.Conflict)
	}
	p.Hosts, p.WantedHosts = nil, nil
	p.Recipient, p.AddedBy, p.AddedAt, p.JoinedAt, p.RemovedAt = nil, s.env.Actor, s.now, 0, 0
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(p)
}

// edgePostJoin uses an invitation and begins the feed to the post.
func (s *step) edgePostJoin(c *command.EdgePostJoin) (command.Result, error) {
	p, err := s.tx.EdgePost(c.Name)
	isSuccessor := p.Successor != nil
	if isSuccessor {
		p = p.Next()
	}
	switch {
	case err != nil || p.RemovedAt > 0 || p.JoinedAt > 0 || p.SPKI != c.Invited:
		return refuseMissing(err)
	case s.now >= p.EndsAt:
		return refused(command.Expired)
	case c.Keys.Feed != p.Feed || c.Keys.Epoch != 1 || c.Keys.Generation != 1 || !soundKeys(&c.Keys) || len(c.SPKI) != 2*sha256.Size || len(c.Recipient) == 0 || len(c.Recipient) > feed.MaxWrapped:
		return invalid("/keys", "malformed", "a feed begins with keys of the first generation")
	case s.isFeedIDTaken(feed.ID(p.Feed)):
		return invalid("/keys/feed", "malformed", "not a new id of a feed of this country")
	}
	if isSuccessor {
		if err := s.retirePost(p.Name); err != nil {
			return command.Result{}, err
		}
	}
	f := &outFeed{Feed: registry.Feed{ID: feed.ID(p.Feed), Epoch: 1, Frontier: [][]byte{}, Began: s.now}}
	if err := s.begin(f, c.Keys); err != nil {
		return command.Result{}, err
	}
	p.SPKI, p.Recipient, p.JoinedAt = c.SPKI, c.Recipient, s.now
	return command.Result{Code: command.OK, More: true}, s.tx.PutEdgePost(p)
}

// edgePostDrop removes an edge post. Its record stays, so that it can be told.
func (s *step) edgePostDrop(name string) (command.Result, error) {
	p, err := s.tx.EdgePost(name)
	if err != nil || p.RemovedAt > 0 {
		return refuseMissing(err)
	}
	s.endFeeds(func(f *outFeed) bool { return string(f.ID) == p.Feed })
	p.RemovedAt, p.Recipient, p.Successor = s.now, nil, nil
	if err := s.leaveReturned(p.Feed); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, More: true}, s.tx.PutEdgePost(p)
}

// countLateFindings counts what a removed post sent. Another post may have its name by now.
func (s *step) countLateFindings(c *command.EdgePostLate) (command.Result, error) {
	posts, err := s.tx.EdgePosts()
	i := slices.IndexFunc(posts, func(p watchlist.EdgePost) bool { return p.Feed == c.Feed })
	if err != nil || i < 0 {
		return refuseMissing(err)
	}
	p := posts[i]
	p.LateFindings += c.Findings
	named, err := s.tx.EdgePost(p.Name)
	if err != nil {
		return refuseMissing(err)
	}
	if named.Feed != p.Feed {
		return command.Result{Code: command.OK}, s.tx.KeepFormerPost(p)
	}
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(p)
}

// homePut makes this cluster an edge post, or notes what became of that.
func (s *step) homePut(c *command.HomePut) (command.Result, error) {
	h, own := c.Home, s.setup.origin.Country
	old, found, err := optional(registry.Home.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	id := feed.ID(h.Feed)
	switch {
	case !s.setup.done:
		return refused(command.ForeignOrigin)
	case len(h.Addresses) == 0 || !watchlist.ValidAddresses(h.Addresses):
		return invalid("/addresses", "malformed", "1 to 8 addresses of the form HOST:PORT")
	case id.Post() == "" || id.Post() != h.Post || id.Origin() != own:
		return invalid("/feed", "malformed", "not a feed of this country to a post")
	case found && old.Feed != h.Feed:
		return refused(command.Exists)
	case len(h.Between) > 0 && !sharing.Encoded(h.Between):
		return invalid("/between", "malformed", "not a sharing policy")
	case !found && (s.tx.Count() > 0 || len(s.feeds) > 0):
		return refused(command.BadTransition)
	}
	if found {
		if h.FaceSearch.Off {
			h.FaceSearch.At = cmp.Or(old.FaceSearch.At, s.now)
		}
		old.Addresses, old.Lists, old.Rules, old.Between, old.FaceSearch = h.Addresses, h.Lists, h.Rules, h.Between, h.FaceSearch
		if err := s.ruledAtHome(h.Rules); err != nil {
			return command.Result{}, err
		}
		if err := s.takeAnnouncedOrders(&old, &h); err != nil {
			return command.Result{}, err
		}
		old.TwoFactors, old.Settings = h.TwoFactors, h.Settings
		old.UnconfirmedAt, old.Vouchers = h.UnconfirmedAt, h.Vouchers
		old.Stolen = old.Stolen || h.Stolen
		if h.Removed && !old.Removed {
			old.Removed = true
			if _, err := s.dropReceived(own, false); err != nil {
				return command.Result{}, err
			}
		}
		h = old
	}
	s.setup.home, s.received = true, true
	return command.Result{Code: command.OK}, registry.Home.Put(s.tx, h)
}

// ruledAtHome puts the home's search rules in force here: two people have decided on them
// there.
func (s *step) ruledAtHome(r watchlist.SearchRules) error {
	list, err := registry.RuleChanges.List(s.tx)
	if err != nil || r == (watchlist.SearchRules{}) || r == watchlist.RulesInForce(list) {
		return err
	}
	return registry.RuleChanges.Put(s.tx, watchlist.RuleChange{
		Number: uint64(len(list)) + 1, Rules: r, Reason: "in force at home", ProposedBy: s.env.Actor, ProposedAt: s.now, Status: watchlist.FamilyAccepted,
	})
}

// endFeeds ends the feeds that which names: they are served no more from here on, and
// FeedTicks delete their leaves.
func (s *step) endFeeds(which func(*outFeed) bool) {
	for _, f := range s.feeds {
		if which(f) && !f.Ended {
			f.Ended, f.publisher, f.changed = true, nil, true
			f.Keys = command.FeedKeys{Feed: string(f.ID), Content: []byte{}, Wrapped: []byte{}, Salts: []byte{}}
		}
	}
}

// begin puts a new feed beside the others.
func (s *step) begin(f *outFeed, k command.FeedKeys) error {
	var err error
	if common := registry.FindCommonLog(s.listRecords(), 0); common != nil && f.ID.Post() != "" && s.reader >= command.StopsLevel {
		err = s.enterLog(f, common, k)
	} else {
		s.open(f)
		err = s.rekey(f, k)
	}
	if err != nil {
		return err
	}
	s.feeds = append(slices.Clone(s.feeds), f)
	// In the order in which the registry gives them back.
	slices.SortFunc(s.feeds, func(a, b *outFeed) int {
		return slices.Compare([]byte(a.ID[len(a.ID)-16:]), []byte(b.ID[len(b.ID)-16:]))
	})
	return nil
}
