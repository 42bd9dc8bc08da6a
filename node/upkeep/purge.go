package upkeep

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// purge deletes the photos that no record names and stops fetching them, and requests the named photos that are
// missing. It then removes records erased more than Traces ago from the indexes, the log and the snapshots.
func (s *Retention) purge(ctx context.Context) error {
	h := s.Cluster.Replica.FSM.Home()
	removed := h != nil && h.Removed // a removed post's list never gets fresh again
	if st := s.Cluster.Stamp(); !removed && (!st.Connected || st.AgeMillis > maxListAge.Milliseconds() || st.Diverged) {
		return nil // a stale list may not yet name every photo on this disk
	}
	wanted := map[watchlist.BlobID]bool{}
	var missing []watchlist.BlobID
	asked := s.Cluster.Blobs.Missing() // read before the list, which may not name later requests
	v, err := s.Cluster.Registry().View()
	if err != nil {
		return err
	}
	read := 0
	for r, err := range v.RecordsWithBlobs() {
		if err != nil {
			return errors.Join(err, v.Close())
		}
		if read++; read%restEvery == 0 {
			time.Sleep(time.Millisecond)
		}
		ids, absent := registry.Blobs(r, s.Cluster.Origin().Country)
		for _, id := range ids {
			if !wanted[id] && !absent && h == nil && !s.Cluster.Blobs.Has(id) { // an edge post leaves photos at its home
				missing = append(missing, id)
			}
			wanted[id] = true
		}
	}
	if err := v.Close(); err != nil {
		return err
	}
	for _, p := range s.Provisional.All() {
		for _, f := range p.Entry.Faces {
			wanted[f.Photo] = true
		}
	}
	s.Cluster.Blobs.Want(missing...)
	s.Cluster.Blobs.Forgo(slices.DeleteFunc(asked, func(id watchlist.BlobID) bool { return wanted[id] })...)
	dropped, err := s.Cluster.Blobs.Keep(ctx, func(id watchlist.BlobID) bool { return wanted[id] })
	if dropped > 0 {
		s.Log.Info("photos that no record names were deleted", "event", "photos_deleted", "count", dropped)
	}
	if err != nil {
		return err
	}
	var last uint64
	if traces := s.readPeriods().Traces.Std(); traces > 0 {
		if last, err = s.lastErasure(s.Cluster.Now().Add(-traces).UnixMilli()); err != nil {
			return err
		}
	}
	if removed {
		last = max(last, s.emptiedBy())
	}
	if s.Forget != nil && s.forgotten.Load() < last {
		if err := s.Forget(ctx, last); err != nil {
			return err
		}
		s.forgotten.Store(last)
	}
	if last <= s.computeWatermark() {
		return nil
	}
	return s.CompactLog(ctx, last)
}

// mustPurge reports whether this is a removed edge post whose disk still holds part of the list. The machine may be in
// other hands, so the purge does not wait for EraseEvery.
func (s *Retention) mustPurge() bool {
	h := s.Cluster.Replica.FSM.Home()
	return h != nil && h.Removed && (s.emptied.Load() == 0 || s.computeWatermark() < s.emptied.Load())
}

// emptiedBy returns a raft index by which a removed edge post had deleted its list, or 0 while it is still deleting.
func (s *Retention) emptiedBy() uint64 {
	if len(s.Cluster.Replica.FSM.Received()) > 0 {
		return 0
	}
	s.emptied.CompareAndSwap(0, s.Cluster.Replica.FSM.Applied())
	return s.emptied.Load()
}

// lastErasure returns the raft index of the newest erasure up to the given time, or 0.
func (s *Retention) lastErasure(by int64) (last uint64, err error) {
	for after := ""; ; {
		list, next, err := s.Cluster.Registry().Erasures(after, 1000)
		if err != nil {
			return 0, err
		}
		for _, e := range list {
			if e.At <= by {
				last = max(last, e.Index)
			}
		}
		if after = next; after == "" {
			return last, nil
		}
	}
}

// CompactLog takes a snapshot and deletes the older snapshots and most of the log, so that neither holds anything from
// the raft index erased or before.
func (s *Retention) CompactLog(ctx context.Context, erased uint64) error {
	s.Compacting.Lock()
	defer s.Compacting.Unlock()
	usual := s.Cluster.Replica.Raft.ReloadableConfig()
	short := usual
	// Keep no more entries than were written since: on a quiet cluster the usual number takes months.
	since := s.Cluster.Replica.Raft.LastIndex() - min(erased, s.Cluster.Replica.Raft.LastIndex())
	short.TrailingLogs = min(usual.TrailingLogs, maxTrailingLogs, since)
	if s.Cluster.Replica.FSM.Home() != nil {
		// An edge post has no followers, and writes so little that a log file with any entries left would stay for months.
		short.TrailingLogs = 0
	}
	if err := s.Cluster.Replica.Raft.ReloadConfig(short); err != nil {
		return fmt.Errorf("shortening the log: %w", err)
	}
	err := s.Cluster.Replica.TakeSnapshot(ctx)
	err = wait.Ignore(err, raft.ErrNothingNewToSnapshot)
	if err = errors.Join(err, s.Cluster.Replica.Raft.ReloadConfig(usual)); err != nil {
		return fmt.Errorf("shortening the log: %w", err)
	}
	if err := s.Cluster.Replica.VerifySnapshot(ctx); err != nil {
		return err // the older snapshots are still needed
	}
	list, err := s.Cluster.Replica.Snapshots.List()
	if err != nil || len(list) == 0 || list[0].Index < erased { // nothing newer was written
		return err // raft says what it was doing
	}
	for _, old := range list[1:] {
		if err := s.Cluster.Replica.Snapshots.Remove(old.ID); err != nil {
			return fmt.Errorf("dropping an old snapshot: %w", err)
		}
	}
	s.Log.Info("log and snapshots were shortened; they hold nothing of records erased before",
		"event", "log_shortened", "index", s.computeWatermark())
	return nil
}

// Watermark returns the raft index up to which erased records have left this node's log, snapshots and indexes. The
// indexes count only as far as Forget was called since the start. Free pages of the registry's file may hold a record
// until they are overwritten.
func (s *Retention) Watermark() uint64 {
	if h := s.watermark.Load(); h != nil && time.Since(h.at) < watermarkCacheFor {
		return h.index
	}
	h := &cachedWatermark{index: s.computeWatermark(), at: time.Now()}
	s.watermark.Store(h)
	return h.index
}

// cachedWatermark is the last result of Watermark.
type cachedWatermark struct {
	index uint64
	at    time.Time
}

func (s *Retention) computeWatermark() uint64 {
	first, err := s.Cluster.Replica.Log.Oldest()
	if err != nil || s.Cluster.Dir.Quarantined(s.Cluster.Dir.Raft()) || s.Cluster.Dir.Quarantined(s.Cluster.Dir.Registry()) {
		return 0
	}
	at := s.Cluster.Replica.FSM.Applied()
	if first > 0 {
		at = min(at, first-1)
	}
	if list, err := s.Cluster.Replica.Snapshots.List(); err == nil && len(list) > 0 {
		at = min(at, list[len(list)-1].Index)
	}
	if s.Forget != nil {
		at = min(at, s.forgotten.Load())
	}
	return at
}
