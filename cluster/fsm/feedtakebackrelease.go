package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// No feed carries releasable_to. After a loss, the functions of this file rebuild it from who holds a record and who does not.

func (r record) releasableTo() *[]watchlist.Country {
	if r.entry != nil {
		return &r.entry.ReleasableTo
	}
	return &r.report.ReleasableTo
}

// isShown reports whether the sharing policy shows a record to the partner of a feed.
func (s *step) isShown(f *outFeed, r record) bool {
	to := sharing.Recipient{Kind: sharing.Partner, Country: f.Country}
	if r.entry != nil {
		return sharing.Decide(s.inForce(), to, r.entry).Shared()
	}
	return r.report != nil && sharing.DecideReport(s.inForce(), to, r.report).Shared()
}

func addSorted[T ~string](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return slices.Sorted(slices.Values(append(list, x)))
}

func removeValue[T comparable](list []T, x T) []T {
	return slices.DeleteFunc(list, func(y T) bool { return x == y })
}

// noteHolder notes that a recipient holds the record, and reports whether that made the record releasable to it.
func (s *step) noteHolder(f *outFeed, x *returning) (released bool, err error) {
	to, countries := f.ID.To(), x.releasableTo()
	if f.Country != "" && !slices.Contains(*countries, f.Country) {
		last, at, known, err := s.lastLeaf(f, x.id())
		if err != nil || x.mark.Own && known && !last.Live() && at >= f.Fork.Size {
			return false, err // A person has taken it from the partner since the loss.
		}
		*countries, released = addSorted(*countries, f.Country), true
	}
	x.mark.From, x.mark.NotHeldBy = addSorted(x.mark.From, to), removeValue(x.mark.NotHeldBy, to)
	return released, nil
}

// dropHolder notes that a recipient does not hold the record, and keeps the record from it if it is a partner.
func (x *returning) dropHolder(f *outFeed) {
	x.mark.NotHeldBy = addSorted(x.mark.NotHeldBy, f.ID.To())
	*x.releasableTo() = removeValue(*x.releasableTo(), f.Country)
}

// limitRelease keeps a later revision, which came back through the feed from, away from the partners that only the backup's
// releasable_to would show it to. before is the record that it replaces; offList means that mergeEnding had ended that one.
func (s *step) limitRelease(from *outFeed, x *returning, before record, offList bool) {
	_, _, signed := x.version()
	for _, f := range s.feeds {
		if f == from || f.Ended || f.Lost == nil || slices.Contains(x.mark.From, f.ID.To()) {
			continue
		}
		wouldHold := f.Lost.AsOf >= signed && !f.Lost.PolicyLost
		if f.Country == "" {
			if wouldHold {
				x.dropHolder(f)
			}
			continue
		}
		hadEnded := offList && slices.Contains(x.mark.NotHeldBy, f.ID.To())
		neverHad := !offList && !s.isShown(f, before)
		if s.isShown(f, x.record) && (wouldHold || hadEnded || neverHad) {
			x.dropHolder(f)
		}
	}
}

// mergeEnding handles a record of the backup that the recipient was no longer shown. The record leaves the list, unless another
// recipient has given back a later revision.
func (s *step) mergeEnding(f *outFeed, id watchlist.EntryID) (command.Result, error) {
	before, err := s.loadReturning(id)
	if err != nil {
		return command.Result{}, err
	}
	r, err := s.endedBack(f, id)
	if err != nil {
		return r, err
	}
	x, err := s.loadReturning(id)
	if err != nil || x.isZero() || id.Origin() != s.setup.origin.Country {
		return r, err
	}
	for _, other := range s.feeds {
		// A partner that has answered holds the record, or it would have ended it.
		if r.Code == command.OK && other != f && other.Lost != nil && other.Lost.At != 0 && s.isShown(other, before.record) {
			x.noteLeaving(other)
		}
	}
	return r, s.noteNotHeld(f, x, true)
}

// noteLeaving holds back the feed to a partner that still holds the record, if only another partner's answer took the record off
// the list: it may have been taken from that partner alone. A post loses a record only when it ends for all.
func (x *returning) noteLeaving(f *outFeed) bool {
	isPost := func(to string) bool { return !watchlist.Country(to).Valid() }
	if f.Country == "" || !x.cameBack || x.mark.Groups != 0 || slices.ContainsFunc(x.mark.From, isPost) ||
		slices.Contains(x.mark.HeldBy, f.ID.To()) {
		return false
	}
	x.mark.HeldBy = addSorted(x.mark.HeldBy, f.ID.To())
	f.countLeaving(1)
	return true
}

// cancelLeaving undoes noteLeaving for a record that is on the list again.
func (s *step) cancelLeaving(x *returning) {
	for _, f := range s.feeds {
		if f.Lost != nil && slices.Contains(x.mark.HeldBy, f.ID.To()) {
			f.countLeaving(-1)
		}
	}
	x.mark.HeldBy = nil
}

func (f *outFeed) countLeaving(n int) {
	lost := *f.Lost
	lost.Leaving = max(0, lost.Leaving+n)
	f.Lost, f.changed = &lost, true
}

// noteHeld handles the Held records of a command.
func (s *step) noteHeld(f *outFeed, ids []watchlist.EntryID) error {
	for _, id := range ids {
		x, err := s.loadReturning(id)
		if err == nil && x.noteLeaving(f) {
			err = s.tx.PutReturned(x.mark)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteNotHeld lists a record that a recipient does not hold. sure is false if a lost policy or a wrong clock may be the cause.
func (s *step) noteNotHeld(f *outFeed, x *returning, sure bool) error {
	x.mark.NotHeldBy = addSorted(x.mark.NotHeldBy, f.ID.To())
	if sure && x.cameBack && x.mark.Groups != 0 {
		x.dropHolder(f)
	}
	return s.storeReturning(x)
}

// noteAbsences handles the Absent and the Doubted records of a command.
func (s *step) noteAbsences(f *outFeed, c *command.TakeBack) error {
	for i, id := range slices.Concat(c.Absent, c.Doubted) {
		x, err := s.loadReturning(id)
		if err != nil {
			return err
		}
		if _, created, _ := x.version(); x.isZero() || id.Origin() != s.setup.origin.Country || created > c.AsOf {
			continue
		}
		if err := s.noteNotHeld(f, x, i < len(c.Absent) && !c.PolicyLost); err != nil {
			return err
		}
	}
	return nil
}

// maxUnread is how many unreadable records a feed names.
const maxUnread = 200

// listUnread adds a command's unreadable records to the known ones, and removes those that it brings. It returns nil for none.
func listUnread(known *[]watchlist.EntryID, c *command.TakeBack) *[]watchlist.EntryID {
	list := slices.Clone(c.Unread)
	if known != nil {
		list = append(list, *known...)
	}
	for i := range c.Entries {
		list = removeValue(list, c.Entries[i].Entry.ID)
	}
	for i := range c.Reports {
		list = removeValue(list, watchlist.EntryID(c.Reports[i].ID))
	}
	for i := range c.Hits {
		list = removeValue(list, watchlist.EntryID(c.Hits[i].ID))
	}
	if len(list) == 0 {
		return nil
	}
	slices.Sort(list)
	list = slices.Compact(list)
	list = list[:min(len(list), maxUnread)]
	return &list
}

// resumeFeed records a person's decision to serve a recipient again after a loss.
func (s *step) resumeFeed(to string) (command.Result, error) {
	for _, f := range s.feeds {
		if f.ID.To() == to && !f.Ended && f.Lost != nil {
			// A policy that was just set again must have been through all records before the partner compares its copy.
			f.Opening = f.Opening || f.IsHeldBack() && f.Walk != ""
			lost := *f.Lost
			lost.Resumed = true
			f.Lost, f.changed = &lost, true
			return command.Result{Code: command.OK}, nil
		}
	}
	return refused(command.NotFound)
}

// isLeftOver reports whether a mark is about the revision that the feed had before this loss, so that it shows no later one.
func (s *step) isLeftOver(mark *registry.Returned, last feed.Kept) bool {
	return s.reader >= command.RecoveryLevel && mark.Revision == last.Leaf.Revision
}
