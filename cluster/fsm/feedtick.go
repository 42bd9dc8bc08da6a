package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// The most work that one FeedTick does. These bounds are part of the replicated
// behaviour, as those in transaction.go.
const (
	// maxLooked bounds the records that are looked at again, maxLeaves the leaves that
	// this makes, maxTrimmed the records of ended feeds, and the leaves that are forgotten,
	// that are deleted.
	maxLooked  = 1024
	maxLeaves  = 256
	maxTrimmed = 2048
)

// feedTick renews the feeds' time and goes on with what is unfinished, one feed after
// the other.
func (s *step) feedTick(c *command.FeedTick) (command.Result, error) {
	if c.Contacts != nil {
		if err := s.recordContacts(*c.Contacts); err != nil {
			return command.Result{}, err
		}
	}
	isScreening, err := s.continueScreening()
	if err != nil {
		return command.Result{}, err
	}
	looked, leaves, trimmed, forgetting := maxLooked, maxLeaves, maxTrimmed, false
	kept := s.feeds[:0:0]
	for _, f := range s.feeds {
		if f.Ended {
			gone, err := s.trim(f, &trimmed)
			if err != nil {
				return command.Result{}, err
			}
			if !gone {
				kept = append(kept, f)
			}
			continue
		}
		kept = append(kept, f)
		if f.publisher == nil {
			continue
		}
		f.touch(s)
		more, err := s.sweep(f, &trimmed)
		if err != nil {
			return command.Result{}, err
		}
		isCompacting, err := s.compactLog(f, &trimmed)
		if err != nil {
			return command.Result{}, err
		}
		forgetting = forgetting || more || isCompacting
		for f.Walk != "" && looked > 0 && leaves > 0 {
			if err := s.walk(f, &looked, &leaves); err != nil {
				return command.Result{}, err
			}
			s.updateSharers(f)
		}
	}
	s.feeds = kept
	return command.Result{Code: command.OK, More: isScreening || forgetting || s.unfinished()}, s.logHeads()
}

// unfinished reports whether a FeedTick would find work.
func (s *step) unfinished() bool {
	return slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return f.Ended || f.publisher != nil && f.Walk != "" })
}

// trim deletes a part of an ended feed, and at last the feed.
func (s *step) trim(f *outFeed, room *int) (gone bool, err error) {
	if *room == 0 {
		return false, nil
	}
	if err := s.deleteLayers(slices.Concat(f.ListLayers(), f.FormerLayers), room); err != nil || *room == 0 {
		return false, err
	}
	return true, s.tx.DropFeed(&f.Feed)
}

// walkAgain makes a feed look at every record again, since the policy or the feed is
// new.
func (f *outFeed) walkAgain() { f.Walk, f.WalkAfter, f.changed = registry.WalkEntries, "", true }

// open begins the walk that publishes the whole list for the first time.
func (s *step) open(f *outFeed) {
	f.walkAgain()
	f.Opening = s.reader >= command.FeedsLevel
}

// walk looks at the next records of a feed's walk.
func (s *step) walk(f *outFeed, looked, leaves *int) error {
	for r, err := range s.tx.WalkFrom(f.Walk, f.WalkAfter) {
		if err != nil {
			return err
		}
		if *looked == 0 || *leaves == 0 {
			return nil
		}
		*looked--
		// Another version of the bodies must not send an edge post all partners' records again.
		unchanged := f.BodiesAt != 0 && !f.Opening
		told, err := s.publishTo(f, record{entry: r.Entry, report: r.Report, hit: r.Hit, unchanged: unchanged})
		if err != nil {
			return err
		}
		if told {
			*leaves--
		}
		f.WalkAfter = r.ID
	}
	f.WalkAfter = ""
	switch {
	case f.Walk == registry.WalkEntries:
		f.Walk = registry.WalkReports
	case f.Walk == registry.WalkReports && !registry.HitReports.IsEmpty(&s.tx.View):
		f.Walk = registry.WalkHits
	default:
		f.Walk, f.Opening = "", false
	}
	return nil
}

// rekey puts the next secrets of a feed in force. The content key before them is
// forgotten: all that is served from now on is sealed with the new one.
func (s *step) rekey(f *outFeed, k command.FeedKeys) error {
	p, err := feed.PublishKey(f.ID, uint64(k.Generation), k.Wrapped, s.index, s.now)
	if err != nil {
		return err
	}
	if f.Size > 0 && f.Keys.Generation > 0 {
		old, err := s.tx.FeedLeaf(&f.Feed, f.KeyAt)
		if err != nil {
			return err
		}
		if err := s.tx.PutFeedLeaf(&f.Feed, f.KeyAt, old.Elided()); err != nil {
			return err
		}
	}
	f.Keys, f.KeyAt, f.KeyedAt = k, f.Size, s.now
	f.Keys.Wrapped = []byte{}
	renewed, err := newOutFeed(f.Feed)
	if err != nil {
		return err
	}
	f.publisher = renewed.publisher
	return s.appendLeaf(f, p)
}
