package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// disclose lets a partner see more of one entry, or ends that.
func (s *step) disclose(c *command.Disclose) (command.Result, error) {
	f := s.findPartnerFeed(c.To)
	e, err := s.tx.Entry(c.Entry)
	switch {
	case err != nil || f == nil || f.publisher == nil || f.Former != nil:
		return refuseMissing(err)
	case c.Groups == 0 || !c.Groups.Valid() || c.Groups.Has(sharing.Core):
		return invalid("/groups", "unknown_value", "one or more groups beside the core")
	case c.Reason == "" || s.exceedsShort(c.Reason):
		return invalid("/reason", "required", "1 to 200 bytes")
	}
	if theirs, err := s.foreign(e.Origin); err != nil || theirs || e.Origin.Country != s.setup.origin.Country {
		return command.Result{Code: command.ForeignOrigin}, err
	}
	d, there, err := optional(registry.Disclosures.Get(s.tx, registry.DisclosureKey(c.To, c.Entry)))
	if err != nil {
		return command.Result{}, err
	}
	if c.End {
		if d.Groups &^= c.Groups; !there {
			return refused(command.NotFound)
		} else if d.Groups == 0 {
			return command.Result{Code: command.OK}, registry.Disclosures.Remove(s.tx, d)
		}
		return command.Result{Code: command.OK}, registry.Disclosures.Put(s.tx, d)
	}
	k, _, _, err := s.lastLeaf(f, string(c.Entry))
	if err != nil {
		return command.Result{}, err
	}
	isExecuted := s.hasRoutes() && isExecutedEnd(k.End) && sharing.DecideEnded(s.inForce(), c.To, e).Shared()
	switch {
	case isExecuted && c.Groups != sharing.Case:
		return invalid("/groups", "not_allowed", "the alert has ended: only the group case can still be disclosed")
	case isExecuted && f.BodyVersion() < feed.BodiesV6:
		return invalid("/entry", "not_allowed",
			"the partner's release takes nothing on an alert that has ended: send the warrant by other means")
	case !isExecuted && (!k.Live() || k.Leaf.Revision != e.Revision):
		return invalid("/entry", "not_allowed", "the partner is not shown this entry: see what the sharing policy and releasable_to say")
	}
	d = registry.Disclosure{To: c.To, Entry: c.Entry, Groups: d.Groups | c.Groups, By: s.env.Actor, At: s.now, Reason: c.Reason, Index: s.index}
	if err := registry.Disclosures.Put(s.tx, d); err != nil {
		return command.Result{}, err
	}
	f.Disclosed = s.index
	if isExecuted {
		_, err := s.publishTo(f, record{entry: e, hasNewGrounds: true})
		return command.Result{Code: command.OK}, err
	}
	return command.Result{Code: command.OK}, s.appendPlain(f, feed.Leaf{Type: feed.Heartbeat}) // wakes the partner
}

func isExecutedEnd(end *watchlist.AlertEnd) bool {
	return end != nil && end.Kind == watchlist.EndExecuted
}

// discloseAgain has a partner get what is disclosed of an entry for its new leaf too, or
// ends that with the entry.
func (s *step) discloseAgain(f *outFeed, entry string, last feed.Published) error {
	if f.Disclosed == 0 {
		return nil
	}
	d, err := registry.Disclosures.Get(s.tx, registry.DisclosureKey(f.Country, watchlist.EntryID(entry)))
	if found, err := exists(err); !found || err != nil {
		return err
	}
	if s.hasRoutes() && isExecutedEnd(last.End) && d.Groups.Has(sharing.Case) {
		d.Groups = sharing.Case // The grounds travel with the ending, since the partner may not have fetched them yet.
		return registry.Disclosures.Put(s.tx, d)
	}
	if last.Leaf.Type == feed.Tombstone {
		return registry.Disclosures.Remove(s.tx, d)
	}
	d.Index, f.Disclosed = s.index, s.index
	return registry.Disclosures.Put(s.tx, d)
}

// receivedDisclosures takes over what a partner has disclosed: each must open the leaf of
// the record that is held.
func (s *step) receivedDisclosures(c *command.ReceivedDisclosures) (command.Result, error) {
	kept, err := s.tx.Received(c.Origin)
	if err != nil || kept.Removed != nil || kept.Feed != c.Feed {
		return refuseMissing(err)
	}
	in, err := feed.ParseDisclosures(c.List)
	if err != nil {
		return command.Result{Code: command.FeedRefused, Reason: string(feed.ReasonOf(err))}, nil
	}
	grounds := map[watchlist.EntryID]feed.Grounds{}
	for _, d := range in.List {
		// A member of an older release refuses the fields that it does not know, so all do until every member knows them.
		part, err := d.Entry()
		if err != nil || part.HasDetails() && s.reader < command.DetailsLevel || part.IsDescribed() && s.reader < command.DescriptionLevel {
			return command.Result{Code: command.FeedRefused, Reason: string(feed.BadRecord)}, nil
		}
		list, err := s.tx.ReceivedBucket(c.Origin, feed.Bucket(d.Leaf.Record))
		if err != nil {
			return command.Result{}, err
		}
		at := slices.IndexFunc(list, func(r registry.ReceivedRecord) bool { return r.ID == d.Leaf.Record })
		if at < 0 || d.Verify(list[at].Hash) != nil {
			return command.Result{Code: command.FeedRefused, Reason: string(feed.BadDigest)}, nil
		}
		if list[at].Bytes == 0 {
			continue // there is no copy that it would belong to
		}
		if err := s.putDisclosed(d); err != nil {
			return command.Result{}, err
		}
		if d.Group == sharing.Case && s.hasRoutes() {
			grounds[part.ID] = feed.GroundsOf(part)
		}
	}
	if err := s.addGrounds(grounds); err != nil {
		return command.Result{}, err
	}
	kept.Disclosed = in.UpTo
	return command.Result{Code: command.OK}, s.tx.PutReceived(kept)
}

// putDisclosed puts a group in the place of its earlier version.
func (s *step) putDisclosed(d feed.Disclosure) error {
	id := watchlist.EntryID(d.Leaf.Record)
	all, err := registry.DisclosedEntries.Get(s.tx, id)
	if _, err := exists(err); err != nil {
		return err
	}
	b, err := command.Marshal(d)
	if err != nil {
		return err
	}
	all.Entry = id
	all.Parts = slices.DeleteFunc(all.Parts, func(p registry.DisclosedPart) bool { return p.Group == d.Group })
	all.Parts = append(all.Parts, registry.DisclosedPart{Group: d.Group, Disclosure: b, At: s.now})
	slices.SortFunc(all.Parts, func(a, b registry.DisclosedPart) int { return int(a.Group) - int(b.Group) })
	return registry.DisclosedEntries.Put(s.tx, all)
}

// dropDisclosed deletes what was disclosed of an entry whose copy goes.
func (s *step) dropDisclosed(id watchlist.EntryID) error {
	_, err := registry.DisclosedEntries.Get(s.tx, id)
	if found, err := exists(err); !found || err != nil {
		return err
	}
	return registry.DisclosedEntries.Drop(s.tx, id)
}

// dropDisclosures ends the disclosures that pass a test.
func (s *step) dropDisclosures(which func(registry.Disclosure) bool) error {
	list, err := s.tx.Disclosures()
	if err != nil {
		return err
	}
	for _, d := range list {
		if !which(d) {
			continue
		}
		if err := registry.Disclosures.Remove(s.tx, d); err != nil {
			return err
		}
	}
	return nil
}
