package fsm

import (
	"fmt"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// publishing is what follows the records for the partners: the sharing policy in force
// and the feeds. It is the registry's, held in memory so that a cluster without
// partners pays nothing; a batch works on a copy of its own.
type publishing struct {
	policy *sharing.Policy
	feeds  []*outFeed
}

// outFeed is a feed with what its next leaves are made by.
type outFeed struct {
	registry.Feed
	publisher *feed.Publisher
	changed   bool
}

// newOutFeed makes the publisher of a feed. With keys of an earlier epoch there is none
// yet: the salts must differ from epoch to epoch, so nothing is published until new
// ones are drawn.
func newOutFeed(f registry.Feed) (*outFeed, error) {
	o := &outFeed{Feed: f}
	if f.Ended || f.Keys.Epoch != f.Epoch {
		return o, nil
	}
	salts, err := feed.NewSalts(f.ID, f.Epoch, f.Keys.Salts)
	if err != nil {
		return nil, fmt.Errorf("feed: %w", err)
	}
	to := sharing.Recipient{Kind: sharing.Partner, Country: f.Country}
	if p := f.ID.Post(); p != "" {
		to = sharing.Recipient{Kind: sharing.Post, Country: f.ID.Origin(), Post: p}
	}
	o.publisher = feed.NewPublisher(to, salts).WithBodies(f.BodyVersion())
	return o, nil
}

// loadPublishing reads the registry's feeds and policy.
func loadPublishing(reg registry.Reader) (publishing, error) {
	var p publishing
	list, err := registry.Feeds.List(reg)
	if err != nil {
		return p, err
	}
	if p.feeds, err = watchlist.TryMap(list, newOutFeed); err != nil {
		return p, err
	}
	decisions, err := registry.SharingDecisions.List(reg)
	if n := len(decisions); n > 0 {
		p.policy = &decisions[n-1].Policy
	}
	return p, err
}

// clone is a copy that can be changed and thrown away.
func (p publishing) clone() publishing {
	if len(p.feeds) == 0 {
		return p
	}
	list := make([]*outFeed, len(p.feeds))
	for i, f := range p.feeds {
		c := *f
		list[i] = &c
	}
	return publishing{policy: p.policy, feeds: list}
}

// store writes the feeds that changed.
func (p publishing) store(tx *registry.Tx) error {
	for _, f := range p.feeds {
		if !f.changed {
			continue
		}
		f.changed = false
		if err := tx.PutFeed(f.Feed); err != nil {
			return err
		}
	}
	return nil
}

// inForce is the sharing policy; without one nothing is shared.
func (s *step) inForce() *sharing.Policy {
	if s.policy != nil {
		return s.policy
	}
	return &sharing.Policy{Format: sharing.Format, Owner: s.setup.origin.Country}
}

// record is an entry, a reported document or a report on an encounter on its way into
// the feeds.
type record struct {
	entry  *watchlist.Entry
	report *watchlist.ReportedDocument
	hit    *watchlist.HitReport
	// anew: what it says has changed, though its revision has not.
	anew bool
	// unchanged: it is only looked at again, and says what it said at its last leaf.
	unchanged bool
	// isSuccessor means that an entry which the recipient holds is merged into this one.
	isSuccessor bool
	// hasNewGrounds means that the case of an executed alert has just been disclosed.
	hasNewGrounds bool
}

func (r record) id() string {
	if r.entry != nil {
		return string(r.entry.ID)
	} else if r.hit != nil {
		return string(r.hit.ID)
	}
	return string(r.report.ID)
}

// end is when the record stops counting by itself.
func (r record) end() int64 {
	if r.entry != nil {
		return r.entry.ExpiresAt
	} else if r.hit != nil {
		return r.hit.KeepUntil
	}
	return r.report.KeepUntil
}

// correctsLeaf reports whether a recipient may still have another identity than the record's. last is its live leaf. That leaf is about
// to be replaced, so a recent correction in it passes on.
func (r record) correctsLeaf(last feed.Kept, now int64) bool {
	switch {
	case last.Corrects && now < last.Leaf.Time+watchlist.WatchHit:
		return true
	case r.entry != nil:
		return r.entry.Corrected.Voids(last.Leaf.Revision)
	}
	return r.report != nil && r.report.Corrected > last.Leaf.Revision
}

// dueKey names the record in the expiry queue.
func (r record) dueKey() []byte {
	if r.entry != nil {
		return []byte(registry.WalkEntries + "/" + r.id())
	} else if r.hit != nil {
		return []byte(registry.WalkHits + "/" + r.id())
	}
	return []byte(registry.WalkReports + "/" + r.id())
}

// publish tells every partner what changed for it, after a record was written.
func (s *step) publish(r record) error {
	for f := range s.eachLog() {
		if _, err := s.publishTo(f, r); err != nil {
			return err
		}
	}
	return s.noteUnpublished(r)
}

// publishTo appends the leaf that a record needs in one feed, if any, and tells whether
// there was one.
func (s *step) publishTo(f *outFeed, r record) (bool, error) {
	if f.publisher == nil || f.ID.Post() == "" && watchlist.EntryID(r.id()).Origin() != s.setup.origin.Country {
		return false, nil // copies of partners' records are passed on to own posts alone
	}
	if r.hit != nil && r.hit.To != f.Country {
		return false, nil
	}
	r, err := s.hideRefused(f, r)
	if err != nil {
		return false, err
	}
	old, at, known, err := s.lastLeaf(f, r.id())
	if err != nil {
		return false, err
	}
	if !known {
		if isWithheld, err := s.isWithheld(f, r); err != nil || isWithheld {
			return false, err
		}
	}
	var last *feed.Last
	if old.Live() {
		if err := s.publishSuccessor(f, r.entry); err != nil {
			return false, err
		}
		last = &feed.Last{Revision: old.Leaf.Revision, Groups: old.Leaf.Groups, Extras: old.Extras}
		if r.anew || !r.unchanged && watchlist.EntryID(r.id()).Origin() != s.setup.origin.Country {
			last.Groups = 0 // a partner may show more or less of the same revision
		}
	}
	if r.entry, err = s.limitLink(f, r.entry); err != nil {
		return false, err
	}
	// A removed partner keeps only the reports that it has on its own entries: they say who is held here.
	isTakenBack := f.Former != nil && (r.hit == nil || last == nil)
	next, ok, err := s.nextLeaf(f, r, last, s.now >= r.end() || isTakenBack)
	if err != nil {
		// What can't be put into the format is shown to nobody: a fault in one record
		// must not stop the cluster.
		next, ok, err = s.nextLeaf(f, r, last, true)
	}
	if err == nil && r.entry != nil && next.Leaf.Type != feed.Put && s.hasLifecycle() {
		next, ok, err = s.addEnd(f, r, old, next)
	}
	if err != nil || !ok {
		return false, err
	}
	next.Corrects = last != nil && next.Leaf.Type == feed.Put && r.correctsLeaf(old, s.now)
	if known {
		if err := s.tx.PutFeedLeaf(&f.Feed, at, old.Elided()); err != nil {
			return false, err
		}
	}
	if next.Leaf.Type == feed.Put && (last == nil || old.Leaf.Expires != next.Leaf.Expires) {
		if err := s.queue(next.Leaf.Expires, registry.DueFeedEnd, r.dueKey()); err != nil {
			return false, err
		}
	}
	switch {
	case next.Leaf.Type == feed.Put && last == nil:
		f.Live++
	case next.Leaf.Type == feed.Tombstone && last != nil:
		f.Live--
		if err := s.forgetSeeds(r.id()); err != nil {
			return false, err
		}
	}
	if err := s.tx.PutFeedRecord(&f.Feed, r.id(), f.Size); err != nil {
		return false, err
	}
	if r.entry != nil {
		if err := s.discloseAgain(f, r.id(), next); err != nil {
			return false, err
		}
	}
	return true, s.appendLeaf(f, next)
}

func (s *step) nextLeaf(f *outFeed, r record, last *feed.Last, ended bool) (feed.Published, bool, error) {
	if r.entry != nil {
		return f.publisher.Entry(s.inForce(), r.entry, last, ended, s.index, s.now)
	} else if r.hit != nil {
		return f.publisher.Hit(r.hit, last, ended, s.index, s.now)
	}
	return f.publisher.Report(s.inForce(), r.report, last, ended, s.index, s.now)
}

// lastLeaf gives the last leaf about a record and its place.
func (s *step) lastLeaf(f *outFeed, id string) (k feed.Kept, at uint64, known bool, err error) {
	at, known, err = s.tx.FeedRecord(&f.Feed, id)
	if err != nil || !known {
		return feed.Kept{}, 0, false, err
	}
	k, err = s.tx.FeedLeaf(&f.Feed, at)
	return k, at, err == nil, err
}

// appendLeaf puts a leaf at the end of a feed.
func (s *step) appendLeaf(f *outFeed, p feed.Published) error {
	frontier, err := feed.Grow(f.Size, f.Frontier, p.Hash)
	if err != nil {
		return err
	}
	if err := s.tx.PutFeedLeaf(&f.Feed, f.Size, p.Keep()); err != nil {
		return err
	}
	f.Frontier, f.Size = frontier, f.Size+1
	f.touch(s)
	s.updateSharers(f)
	return nil
}

// touch says that a feed is as of this command.
func (f *outFeed) touch(s *step) { f.Index, f.Issued, f.changed = s.index, s.now, true }

// appendPlain appends a leaf that shows nothing.
func (s *step) appendPlain(f *outFeed, l feed.Leaf) error {
	l.Index, l.Time = s.index, s.now
	p, err := feed.PublishPlain(f.ID, l)
	if err != nil {
		return err
	}
	return s.appendLeaf(f, p)
}

// endRecord takes a record whose end has come out of the feeds. The partners let go of
// it by themselves; this makes their state and ours agree. A record whose end was moved
// has another line in the queue.
func (s *step) endRecord(key string) error {
	if id, isHit := strings.CutPrefix(key, registry.WalkHits+"/"); isHit {
		if err := s.expireUnsent(watchlist.AdjudicationID(id)); err != nil {
			return err
		}
	}
	r, found, err := s.recordOf(key)
	if err != nil || !found || s.now < r.end() {
		return err
	}
	if err := s.publish(r); err != nil || r.hit == nil {
		return err
	}
	return s.endHit(r.hit)
}

// recordOf reads the record that a line of the queue names.
func (s *step) recordOf(key string) (r record, found bool, err error) {
	if id, ok := strings.CutPrefix(key, registry.WalkEntries+"/"); ok {
		r.entry, err = s.tx.Entry(watchlist.EntryID(id))
	} else if id, ok := strings.CutPrefix(key, registry.WalkHits+"/"); ok {
		var h watchlist.HitReport
		h, err = registry.HitReports.Get(s.tx, watchlist.AdjudicationID(id))
		r.hit = &h
	} else if id, ok := strings.CutPrefix(key, registry.WalkReports+"/"); ok {
		r.report, err = s.tx.Report(watchlist.ReportID(id))
	} else {
		return r, false, fmt.Errorf("registry bucket expiry: %w: unknown record", registry.ErrCorrupt)
	}
	found, err = exists(err)
	return r, found, err
}

// findFeed returns the feed of that id, or nil if there is none or it has ended.
func (p publishing) findFeed(id string) *outFeed {
	return watchlist.FindOrZero(p.feeds, func(f *outFeed) bool { return string(f.ID) == id && !f.Ended })
}
