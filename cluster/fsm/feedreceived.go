package fsm

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// maxPurge is how many records of a removed partner one command deletes. It is part of
// the replicated behaviour.
const maxPurge = 4096

// readReceived keeps at hand what is kept of the partners' feeds: every answer says how
// old their lists are. It does the same for the home and the settings.
func (f *FSM) readReceived() error {
	list, err := registry.ReceivedFeeds.List(f.reg)
	if err != nil {
		return fmt.Errorf("the lists of partners: %w", err)
	}
	f.lists.Store(&list)
	terms, err := f.reg.PostTerms()
	if err != nil {
		return fmt.Errorf("the terms for partners: %w", err)
	}
	f.terms.Store(&terms)
	settings, err := registry.Settings.Get(f.reg)
	if err != nil {
		return fmt.Errorf("the settings: %w", err)
	}
	f.settings.Store(&settings)
	h, found, err := optional(registry.Home.Get(f.reg))
	if err != nil {
		return fmt.Errorf("the home of this post: %w", err)
	}
	if found {
		f.home.Store(&h)
	} else {
		f.home.Store(nil)
	}
	return nil
}

// Home is the cluster that this one is an edge post of, nil for none. It reads memory and
// is safe for concurrent use; the caller changes nothing in it.
func (f *FSM) Home() *watchlist.Home { return f.home.Load() }

// ListPaused returns the partners whose lists are paused. Like Received, it reads memory.
func (f *FSM) ListPaused() []watchlist.Country {
	if terms := f.terms.Load(); terms != nil {
		return terms.Paused
	}
	return nil
}

// Received lists what is kept of the partners' feeds, by country. It reads memory and
// is safe for concurrent use; the caller changes nothing in it.
func (f *FSM) Received() []registry.Received {
	if l := f.lists.Load(); l != nil {
		return *l
	}
	return nil
}

// receivedParts takes over parts of a partner's feed, all of them or none.
func (s *step) receivedParts(c *command.ReceivedParts) (command.Result, error) {
	pins, err := received.PinsOf(&s.tx.View, c.Origin)
	if err != nil {
		return refuseMissing(err)
	}
	t, err := received.Begin(s.tx, pins, c.Feed, feed.Clock{Now: s.now, Trusted: c.ClockTrusted})
	var before registry.Received
	if err == nil {
		before = t.State
		err = t.Take(c.Parts)
	}
	if reason := feed.ReasonOf(err); reason != "" {
		return command.Result{Code: command.FeedRefused, Reason: string(reason)}, nil
	}
	if err != nil {
		return command.Result{}, err
	}
	if err := s.writeCopies(t.Copies()); err != nil {
		return command.Result{}, err
	}
	if err := s.noteLateEnds(t.LateEnds); err != nil {
		return command.Result{}, err
	}
	if err := s.addGrounds(t.Grounds); err != nil {
		return command.Result{}, err
	}
	done := command.Result{Code: command.OK, More: t.More}
	if err := t.Write(s.tx); err != nil || !s.screensCopies() {
		return done, err
	}
	if _, err := s.continueScreening(); err != nil {
		return done, err
	}
	return done, s.noteGrowth(c.Origin, before.Entries+before.Reports, t.State.Entries+t.State.Reports, before.VerifiedAt != 0)
}

// writeCopies stores and deletes the copies of a partner's records, and tells the
// indexes. The end of each is put in the expiry queue. They are passed on to edge posts,
// and to nobody else.
func (s *step) writeCopies(copies []received.Copy) error {
	for _, c := range copies {
		if c.Ended > 0 {
			if err := s.tx.Dequeue(endLine(c.ID, c.Ended)); err != nil {
				return err
			}
		}
	}
	for _, c := range copies {
		ends, err := s.writeCopy(c)
		if err == nil && ends > 0 {
			err = s.tx.Enqueue(endLine(c.ID, ends))
		}
		if err == nil && c.Proof != nil {
			err = s.tx.PutReceivedLeaf(*c.Proof)
		}
		if err != nil {
			return err
		}
	}
	s.received = true
	return nil
}

// writeCopy stores or deletes one copy, and returns when a stored one ends.
func (s *step) writeCopy(c received.Copy) (ends int64, err error) {
	switch {
	case c.Entry != nil:
		ends = c.Entry.ExpiresAt
	case c.Report != nil:
		ends = c.Report.KeepUntil
	case c.Hit != nil:
		return c.Hit.KeepUntil, s.takeHit(c.Hit)
	default:
		if c.End, err = s.screenEnd(watchlist.EntryID(c.ID), c.End); err != nil {
			return 0, err
		}
		return 0, errors.Join(s.noteGone(c), s.dropCopy(c), s.noteCopyEnd(c))
	}
	if s.screensCopies() {
		return ends, s.screenCopy(watchlist.ScreenedCopy{ID: watchlist.EntryID(c.ID), Entry: c.Entry, Report: c.Report}, true)
	}
	return ends, errors.Join(s.putCopy(c.Entry, c.Report), s.noteCopyEnd(c))
}

// putCopy puts an entry or, if that is nil, a reported document into the list.
func (s *step) putCopy(e *watchlist.Entry, report *watchlist.ReportedDocument) (err error) {
	if e != nil {
		s.tx.At(s.index)
		s.changes = append(s.changes, watchlist.Change{ID: e.ID, Entry: e, Index: s.index})
		err = s.putEntry(e)
	} else {
		s.reports = append(s.reports, watchlist.ReportChange{Report: report, Index: s.index})
		err = s.tx.PutReport(report)
	}
	if err != nil {
		return err
	}
	return s.publish(record{entry: e, report: report})
}

// endLine is the line of the expiry queue for a copy. There is one for each, however
// often the partner writes the record.
func endLine(id string, at int64) registry.Due {
	sum := sha256.Sum256([]byte(id))
	return registry.Due{At: at, Index: binary.BigEndian.Uint64(sum[:]), Seq: binary.BigEndian.Uint32(sum[8:]), Bucket: registry.DueReceived, Key: []byte(id)}
}

// noteGone has an edge post's log and snapshots rid of a record that its home shows no more:
// it may be erased there, which no feed tells.
func (s *step) noteGone(c received.Copy) error {
	if !s.setup.home || c.Kind == feed.KindHit {
		return nil
	}
	return s.note(watchlist.Erasure{Record: c.ID, Report: c.Kind == feed.KindReport, Reason: "no longer shown by the home"})
}

// dropCopy deletes one copy.
func (s *step) dropCopy(c received.Copy) error {
	if err := s.tx.DropReceivedLeaf(c.Kind, c.ID); err != nil {
		return err
	}
	if c.Kind == feed.KindHit {
		return s.dropReceivedHit(watchlist.AdjudicationID(c.ID))
	}
	id := watchlist.EntryID(c.ID)
	if c.Kind == feed.KindEntry {
		if err := s.dropDisclosed(id); err != nil {
			return err
		}
	}
	return errors.Join(s.tx.PutScreenedCopy(watchlist.ScreenedCopy{ID: id}), s.unlistCopy(c))
}

// purgeCopy deletes a copy of a list that goes as a whole. After a new pairing an entry ends as if it were merged into one that has
// not come, since that releases nobody at a post of any release.
func (s *step) purgeCopy(kept *registry.Received, c received.Copy) error {
	end, err := s.tx.AlertEnd(watchlist.EntryID(c.ID))
	if err == nil && kept.IsAwaited && end.Block == "" && c.Kind != feed.KindHit {
		c.End = watchlist.AlertEnd{Kind: watchlist.EndMerged, Block: watchlist.BlockAwaited}
		err = s.tx.PutCopyEnd(watchlist.EntryID(c.ID), c.End)
	}
	if err != nil {
		return err
	}
	return s.dropCopy(c)
}

// unlistCopy takes an entry or a reported document out of the list, here and at the edge posts.
func (s *step) unlistCopy(c received.Copy) error {
	if c.Kind == feed.KindReport {
		id := watchlist.ReportID(c.ID)
		gone := &watchlist.ReportedDocument{ID: id, Withdrawn: true}
		s.reports = append(s.reports, watchlist.ReportChange{Report: gone, Index: s.index})
		return errors.Join(s.tx.DropReport(id), s.publish(record{report: gone}))
	}
	id := watchlist.EntryID(c.ID)
	s.tx.At(s.index)
	s.changes = append(s.changes, watchlist.Change{ID: id, Index: s.index})
	return errors.Join(s.tx.DropEntry(id), s.publishGone(id, c.End))
}

// expireReceived deletes the copy of a partner's record whose end has come.
func (s *step) expireReceived(key []byte) (later int64, done bool, err error) {
	origin := watchlist.EntryID(key).Origin()
	if s.setup.home {
		origin = s.setup.origin.Country // all that a post holds came from there
	}
	kept, found, err := optional(s.tx.Received(origin))
	if err != nil || !found || kept.Removed != nil || kept.Feed == "" {
		return 0, true, err // without a feed, the line is of an earlier pairing
	}
	t, err := received.Begin(s.tx, received.Pins{Origin: origin}, kept.Feed, feed.Clock{Now: s.now})
	if err != nil {
		return 0, false, err
	}
	if later := t.End(string(key)); later > 0 {
		return later, true, nil
	}
	copies := t.Copies()
	if len(copies) == 0 {
		return 0, true, nil
	}
	if err := s.writeCopies(copies); err != nil {
		return 0, false, err
	}
	return 0, true, t.Write(s.tx)
}

// receivedPiece stages a piece of a part that is too long for one command.
func (s *step) receivedPiece(c *command.ReceivedPiece) (command.Result, error) {
	kept, err := s.tx.Received(c.Origin)
	if err != nil || kept.Removed != nil {
		return refuseMissing(err)
	}
	now := &kept.Staged
	if c.Offset == 0 {
		if err := s.tx.DropReceivedPieces(c.Origin); err != nil {
			return command.Result{}, err
		}
		*now = registry.ReceivedStaged{Sum: c.Sum, Size: c.Size}
	}
	end := uint64(c.Offset) + uint64(len(c.Data))
	if len(c.Sum) != sha256.Size || !bytes.Equal(now.Sum, c.Sum) || now.Size != c.Size || now.Have != c.Offset ||
		len(c.Data) == 0 || end > uint64(c.Size) || c.Size > feed.MaxFrame {
		return command.Result{Code: command.FeedRefused, Reason: string(feed.Gap)}, nil
	}
	if err := s.tx.PutReceivedPiece(c.Origin, int(c.Offset), c.Data); err != nil {
		return command.Result{}, err
	}
	now.Have = uint32(end)
	return command.Result{Code: command.OK}, s.tx.PutReceived(kept)
}

// receivedMark puts a feed in quarantine, or out of it: also one of which nothing was
// accepted yet.
func (s *step) receivedMark(c *command.ReceivedMark) (command.Result, error) {
	kept, err := s.tx.Received(c.Origin)
	if errors.Is(err, watchlist.ErrNotFound) {
		_, err = registry.Partners.Get(s.tx, c.Origin)
		kept.Origin = c.Origin
	}
	if err != nil || kept.Removed != nil {
		return refuseMissing(err)
	}
	if len(c.Reason) > watchlist.MaxShort || len(c.Detail) > watchlist.MaxShort {
		return invalid("/reason", "too_long", "at most 200 bytes")
	}
	if kept.Quarantine.Reason != "" {
		kept.LastQuarantine = kept.Quarantine
	}
	kept.Quarantine = registry.ReceivedMark{}
	if c.Reason != "" {
		kept.Quarantine = registry.ReceivedMark{Reason: c.Reason, Detail: c.Detail, At: s.now}
	}
	s.received = true
	return command.Result{Code: command.OK}, s.tx.PutReceived(kept)
}

// receivedPurge deletes more of the list of a partner that was removed.
func (s *step) receivedPurge(c *command.ReceivedPurge) (command.Result, error) {
	kept, err := s.tx.Received(c.Origin)
	if err != nil || kept.Removed == nil {
		return refuseMissing(err)
	}
	held, err := s.purge(kept)
	return command.Result{Code: command.OK, Held: held, More: err == nil && held.Left > 0}, err
}

// dropReceived begins to delete what came from a partner that is being removed. It
// says what was held, nil for nothing.
func (s *step) dropReceived(origin watchlist.Country, isAwaited bool) (*command.ReceivedHeld, error) {
	kept, found, err := optional(s.tx.Received(origin))
	if err != nil || !found {
		return nil, err
	}
	s.received = true
	if kept.Feed == "" {
		return nil, s.tx.DropReceived(origin)
	}
	if kept.Removed == nil {
		if kept.Removed, err = received.Held(s.tx, kept, s.now); err != nil {
			return nil, err
		}
	}
	kept.IsAwaited = isAwaited
	return s.purge(kept)
}

// purging reports whether a removed partner's list is still being deleted.
func (s *step) purging(origin watchlist.Country) (bool, error) {
	kept, found, err := optional(s.tx.Received(origin))
	return found && kept.Removed != nil, err
}

// purge deletes up to maxPurge records, by whole buckets, and then the rest of what is
// kept of the feed.
func (s *step) purge(kept registry.Received) (*command.ReceivedHeld, error) {
	s.received = true
	held := *kept.Removed
	for _, d := range kept.Duplicates {
		if err := s.purgeCopy(&kept, received.Copy{ID: d.ID, Kind: feed.KindEntry}); err != nil {
			return nil, err
		}
		if err := s.tx.Dequeue(endLine(d.ID, d.Expires)); err != nil {
			return nil, err
		}
	}
	kept.Duplicates = nil
	for n := 0; n < maxPurge && held.Left > 0; {
		bucket, list, ok, err := s.tx.ReceivedNext(kept.Origin)
		if err != nil {
			return nil, err
		}
		if !ok {
			held.Left = 0
			break
		}
		for _, r := range list {
			if r.Bytes > 0 {
				if err := s.purgeCopy(&kept, received.Copy{ID: r.ID, Kind: feed.Kind(r.Kind)}); err != nil {
					return nil, err
				}
				if err := s.tx.Dequeue(endLine(r.ID, r.Expires)); err != nil {
					return nil, err
				}
			}
		}
		if err := s.tx.PutReceivedBucket(kept.Origin, bucket, nil); err != nil {
			return nil, err
		}
		n, held.Left = n+len(list), held.Left-min(held.Left, uint64(len(list)))
	}
	if kept.Removed = &held; held.Left > 0 {
		return &held, s.tx.PutReceived(kept)
	}
	if err := s.tx.DropReceivedPieces(kept.Origin); err != nil {
		return nil, err
	}
	return &held, s.tx.DropReceived(kept.Origin)
}
