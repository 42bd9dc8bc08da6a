package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/list/takenoff"
	"vigie/watchlist/sharing"
)

// A partner's item enters the list only if this country acts on it. A blocked one is kept beside the list, so that searches, records
// and edge posts of every release take it for withdrawn, while the feed's hashes stay what the partner signed.

// These bounds are part of the replicated behaviour.
const (
	// maxScreened is how many copies of one partner a command screens again, rounded up to a whole bucket.
	maxScreened = 1024
	// minSuddenGrowth is how many items a list must gain in a day, and half its size at least, for its growth to be sudden.
	minSuddenGrowth = 100
)

// screensCopies is false at an edge post, whose home has screened its list.
func (s *step) screensCopies() bool { return s.hasReversals() && !s.setup.home }

// describeItem returns a copy in the form of an entry.
func describeItem(c *watchlist.ScreenedCopy) *watchlist.Entry {
	if c.Report == nil {
		return cmp.Or(c.Entry, &watchlist.Entry{ID: c.ID})
	}
	return &watchlist.Entry{
		ID: c.ID, Revision: c.Report.Revision, Action: watchlist.ActionSeizeDocument,
		Documents: []watchlist.Document{{Number: c.Report.Number}},
	}
}

// isGone reports whether a partner no longer shows an item.
func isGone(c *watchlist.ScreenedCopy) bool { return c.Entry == nil && c.Report == nil }

// loadRefusals has the cache hold the refusals of a partner's items.
func (s *step) loadRefusals(partner watchlist.Country) error {
	if s.refusedOf == partner {
		return nil
	}
	decisions, err := registry.PartnerDecisions.ListPrefix(s.tx, string(partner))
	if err != nil {
		return err
	}
	s.refusedOf, s.refused = partner, map[uint64][]*watchlist.PartnerDecision{}
	for _, d := range slices.DeleteFunc(decisions, func(d watchlist.PartnerDecision) bool { return !d.IsRefusal() }) {
		for _, digest := range d.Digests {
			s.refused[digest] = append(s.refused[digest], &d)
		}
	}
	return nil
}

// matchRefusals returns the digests that an item shares with the refusals of its partner's items.
func (s *step) matchRefusals(e *watchlist.Entry) ([]uint64, error) {
	if err := s.loadRefusals(e.ID.Origin()); err != nil || len(s.refused) == 0 {
		return nil, err
	}
	key, err := s.loadDigestKey()
	return slices.DeleteFunc(takenoff.DigestSought(key, e), func(digest uint64) bool { return s.refused[digest] == nil }), err
}

// resemblesRefusal reports whether an item may be about a refused person, in a way that the decision on it has not overruled.
func (s *step) resemblesRefusal(e *watchlist.Entry, d *watchlist.PartnerDecision) (bool, error) {
	shared, err := s.matchRefusals(e)
	return slices.ContainsFunc(shared, func(digest uint64) bool { return !slices.Contains(d.Digests, digest) }), err
}

// isAboutRefusal reports whether an item is blocked because its person is refused, or may be.
func isAboutRefusal(b watchlist.Block) bool {
	return b == watchlist.BlockRefused || b == watchlist.BlockSamePerson
}

// findBlock decides whether an item is in force here. A refusal learns whatever its item has come to say of the person.
// mayJoin lets the refusal of a linked warrant take the item in.
func (s *step) findBlock(e *watchlist.Entry, terms sharing.Terms, mayJoin bool) (watchlist.Block, error) {
	d, err := s.tx.PartnerDecision(e.ID)
	if err == nil && mayJoin {
		d, err = s.joinRefusal(d, e)
	}
	if err != nil {
		return "", err
	}
	if d.IsRefusal() {
		return watchlist.BlockRefused, s.extendRefusal(d, e)
	}
	isSamePerson, err := s.resemblesRefusal(e, &d)
	switch {
	case err != nil:
		return "", err
	case isSamePerson:
		return watchlist.BlockSamePerson, nil
	case slices.Contains(terms.AsksFirst, e.Action) && d.Action != e.Action:
		return watchlist.BlockAction, nil
	case terms.Paused:
		return watchlist.BlockPaused, nil
	}
	return "", nil
}

// screenCopy puts an item into the list or beside it. isNew tells that it has just come; otherwise only a change of its standing counts.
func (s *step) screenCopy(sent watchlist.ScreenedCopy, isNew bool) error {
	was, err := s.tx.ScreenedCopy(sent.ID)
	if err != nil {
		return err
	}
	if isNew {
		if err := s.checkAcceptance(&sent); err != nil {
			return err
		}
	}
	terms := s.inForce().FindTerms(sent.ID.Origin())
	next := watchlist.ScreenedCopy{ID: sent.ID}
	// An item that is new, or that waits since it came, was not among those that a refusal's author was told of.
	mayJoin := s.hasCases() && !isNew && was.Block != watchlist.BlockSamePerson
	if next.Block, err = s.findBlock(describeItem(&sent), terms, mayJoin); err != nil {
		return err
	}
	if next.Block != "" {
		next.Entry, next.Report = sent.Entry, sent.Report
	} else if terms.Bureau != "" && sent.Entry != nil {
		next.Bureau, next.Contact = terms.Bureau, sent.Entry.Contact
		sent.Entry = sent.Entry.Clone()
		sent.Entry.Contact = terms.Bureau
	}
	switch {
	case !isNew && next.Block == was.Block && next.Bureau == was.Bureau:
		return nil
	case next.Block == "":
		err = s.admitCopy(sent)
	default:
		err = s.blockCopy(next)
	}
	if err != nil {
		return err
	}
	if err := s.tx.PutScreenedCopy(next); err != nil {
		return err
	}
	switch {
	case was.Block != "" && next.Block == "":
		return s.resubmitReports(sent.ID)
	case s.hasCases() && isAboutRefusal(next.Block) && !isAboutRefusal(was.Block):
		return s.recallReports(sent.ID)
	}
	return nil
}

func (s *step) admitCopy(c watchlist.ScreenedCopy) error {
	if err := s.tx.PutAlertEnd(c.ID, watchlist.AlertEnd{}); err != nil {
		return err
	}
	return s.putCopy(c.Entry, c.Report)
}

// blockCopy takes an item off the list. Only a refusal ends it as lifted, which releases a prisoner.
func (s *step) blockCopy(c watchlist.ScreenedCopy) error {
	gone := received.Copy{ID: string(c.ID), Kind: feed.KindEntry, End: watchlist.AlertEnd{Block: c.Block}}
	if c.Block == watchlist.BlockRefused {
		gone.End.Kind = watchlist.EndLifted
	}
	if c.Report != nil {
		gone.Kind = feed.KindReport
	}
	if err := s.tx.PutCopyEnd(c.ID, gone.End); err != nil {
		return err
	}
	if c.Entry != nil {
		if err := s.dropStaleClearances(c.Entry); err != nil {
			return err
		}
	}
	return s.unlistCopy(gone)
}

// screenEnd returns how an item that its owner has ended counts here. A refusal goes first, and follows a merge.
func (s *step) screenEnd(id watchlist.EntryID, end watchlist.AlertEnd) (watchlist.AlertEnd, error) {
	d, err := s.tx.PartnerDecision(id)
	if err != nil {
		return end, err
	}
	if !d.IsRefusal() {
		return s.doubtUnreported(id, end)
	}
	if end.Into != "" {
		err = s.extendRefusal(d, &watchlist.Entry{ID: end.Into})
	}
	return watchlist.AlertEnd{Kind: watchlist.EndLifted, Block: watchlist.BlockRefused}, err
}

// scheduleScreening has a partner's whole list screened again. Each command that can cause that begins, and FeedTick goes on.
func (s *step) scheduleScreening(partner watchlist.Country) error {
	return s.tx.UpdatePartnerState(partner, func(p *watchlist.PartnerState) { p.BucketsLeft = feed.Buckets })
}

// continueScreening screens the next part of each list that is due, and reports whether anything is left.
func (s *step) continueScreening() (isLeft bool, _ error) {
	states, err := registry.PartnerStates.List(s.tx)
	for _, p := range states {
		if p.BucketsLeft == 0 {
			continue
		}
		ids, err := s.takeUnscreened(&p)
		if err != nil {
			return false, err
		}
		for _, id := range ids {
			if err := s.screenAgain(watchlist.EntryID(id)); err != nil {
				return false, err
			}
		}
		isLeft = isLeft || p.BucketsLeft > 0
	}
	return isLeft, err
}

func (s *step) takeUnscreened(p *watchlist.PartnerState) (ids []string, _ error) {
	kept, _, err := optional(s.tx.Received(p.Country))
	if err != nil {
		return nil, err
	}
	ids = watchlist.Map(kept.Duplicates, func(d registry.ReceivedDuplicate) string { return d.ID })
	for ; p.BucketsLeft > 0 && len(ids) < len(kept.Duplicates)+maxScreened; p.BucketsLeft-- {
		records, err := s.tx.ReceivedBucket(p.Country, p.BucketsLeft-1)
		if err != nil {
			return nil, err
		}
		for _, r := range records {
			ids = append(ids, r.ID)
		}
	}
	return ids, s.tx.UpdatePartnerState(p.Country, func(stored *watchlist.PartnerState) { stored.BucketsLeft = p.BucketsLeft })
}

func (s *step) screenAgain(id watchlist.EntryID) error {
	sent, err := s.tx.SentCopy(id)
	if err != nil || isGone(&sent) {
		return err
	}
	return s.screenCopy(sent, false)
}

// followTerms acts on the terms of the policy in force, which has replaced old.
func (s *step) followTerms(old *sharing.Policy) (isLeft bool, _ error) {
	was, err := s.tx.PostTerms()
	if err != nil {
		return false, err
	}
	forPosts := watchlist.PostTerms{Limits: s.policy.Limits, RestoredTo: was.RestoredTo}
	for _, t := range s.policy.Terms {
		if t.Paused {
			forPosts.Paused = append(forPosts.Paused, t.Partner)
		}
	}
	if err := s.putPostTerms(forPosts); err != nil {
		return false, err
	}
	for _, t := range slices.Concat(old.Terms, s.policy.Terms) {
		if !old.FindTerms(t.Partner).Equal(s.policy.FindTerms(t.Partner)) {
			if err := s.scheduleScreening(t.Partner); err != nil {
				return false, err
			}
		}
	}
	return s.continueScreening()
}

func (s *step) putPostTerms(terms watchlist.PostTerms) error {
	s.received = true
	return s.tx.PutPostTerms(terms)
}

// noteGrowth compares a list's new size with what it was up to a day ago. The first whole list is no growth.
func (s *step) noteGrowth(partner watchlist.Country, before, after uint64, wasWhole bool) error {
	if after <= before || !wasWhole {
		return nil
	}
	return s.tx.UpdatePartnerState(partner, func(p *watchlist.PartnerState) {
		if s.now > p.BaselineAt+day || s.now < p.BaselineAt {
			p.Baseline, p.BaselineAt = before, s.now
		}
		if after >= p.Baseline+max(minSuddenGrowth, p.Baseline/2) {
			p.GrownFrom, p.GrownTo, p.GrownAt = p.Baseline, after, s.now
		}
	})
}
