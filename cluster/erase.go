package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// firstErase is how long after the start the first look for ended records comes.
	firstErase = 10 * time.Minute
	// eraseShare and eraseFew bound what is erased without a person: a wrong clock, or a
	// wrong date in an import, must not empty the list overnight.
	eraseShare = 20 // a twentieth of this country's records
	eraseFew   = 1000
	// keptBehind is how many log entries stay when old ones must go: what followers may
	// lag behind under load, so that none needs a snapshot for it.
	keptBehind = 2048
	// restEvery records whoever reads the whole list rests, so that searches come first.
	restEvery = 256
	// listFresh is how old the list may be by which photos are deleted: less than photos
	// are kept in any case.
	listFresh = 10 * time.Minute
	// horizonLife is how long Status and others may be told the same horizon.
	horizonLife = 5 * time.Second
)

// ErrManyEnded: more records are due to be erased than goes by itself.
var ErrManyEnded = errors.New("unusually many records are due to be erased")

// eraseLoop has the leader erase what ended long ago, and every node drop what it still
// holds of erased records.
func (n *Node) eraseLoop(ctx context.Context) {
	step := min(firstErase, n.cfg.EraseEvery)
	wait := time.NewTimer(step)
	defer wait.Stop()
	for looked := (time.Time{}); ; wait.Reset(step) {
		select {
		case <-wait.C:
		case <-ctx.Done():
			return
		}
		if time.Since(looked) < n.cfg.EraseEvery && !n.mustEmpty() {
			continue
		}
		looked = time.Now()
		if n.leads() && n.cfg.Retention > 0 {
			erased, err := n.EraseEnded(ctx, actorNode, fmt.Sprintf("ended more than %s ago", n.cfg.Retention), false)
			switch {
			case errors.Is(err, ErrManyEnded):
				n.log.Error("records that are due to be erased are kept until an administrator has looked at them: 'vigie entry erase --ended'", "event", "erase_held", "error", err)
			case err != nil && ctx.Err() == nil:
				n.log.Warn("records that ended could not be erased; it is tried again", "error", err)
			case erased > 0:
				n.log.Info("records that ended long ago were erased", "event", "erased", "count", erased)
			}
		}
		if err := n.dropTraces(ctx); err != nil && ctx.Err() == nil {
			n.log.Warn("traces of erased records could not be dropped; it is tried again", "error", err)
		}
		if err := n.dropAudit(ctx); err != nil && ctx.Err() == nil {
			n.log.Warn("old events of the audit log could not be dropped; it is tried again", "error", err)
		}
	}
}

// EraseEnded erases the records whose end lies Config.Retention back, of both kinds,
// and says how many that were. Without all it refuses with ErrManyEnded when they are a
// large part of the list.
func (n *Node) EraseEnded(ctx context.Context, actor, reason string, all bool) (erased int, err error) {
	now, err := n.rep.Registry.Clock()
	if err != nil {
		return 0, fmt.Errorf("reading the cluster's clock: %w", err)
	}
	due, total, err := longEnded(n.rep.Registry, now-n.cfg.Retention.Milliseconds())
	if err != nil {
		return 0, err
	}
	count := len(due.Entries) + len(due.Reports)
	if !all && count > max(eraseFew, total/eraseShare) {
		return 0, fmt.Errorf("%w: %d of %d entries and reports", ErrManyEnded, count, total)
	}
	for len(due.Entries)+len(due.Reports) > 0 {
		part := command.Erase{Reason: reason}
		k := min(len(due.Entries), watchlist.MaxErase)
		part.Entries, due.Entries = due.Entries[:k], due.Entries[k:]
		k = min(len(due.Reports), watchlist.MaxErase-k)
		part.Reports, due.Reports = due.Reports[:k], due.Reports[k:]
		res, err := n.Propose(ctx, command.New(actor, part))
		if err != nil {
			return erased, err
		}
		for _, r := range res.Items {
			if r.Code == command.OK {
				erased++
			}
		}
	}
	return erased, nil
}

// longEnded lists this country's records that had ended by a time, and counts all that it
// has: copies of partners' records end with them, and say nothing of what is usual here.
func longEnded(reg *registry.Store, by int64) (out command.Erase, own int, err error) {
	setup, err := reg.Cluster()
	if errors.Is(err, watchlist.ErrNotFound) {
		return out, 0, nil // no list yet
	}
	if err != nil {
		return out, 0, fmt.Errorf("reading the cluster's origin: %w", err)
	}
	read := 0
	for e, err := range reg.Each() {
		if err != nil {
			return out, 0, err
		}
		if read++; read%restEvery == 0 {
			time.Sleep(time.Millisecond)
		}
		if e.ID.Origin() != setup.Origin.Country {
			continue
		}
		own++
		if e.Status == watchlist.StatusWithdrawn && e.UpdatedAt <= by || e.ExpiresAt <= by {
			out.Entries = append(out.Entries, e.ID)
		}
	}
	for r, err := range reg.EachReport() {
		if err != nil {
			return out, 0, err
		}
		if watchlist.EntryID(r.ID).Origin() != setup.Origin.Country {
			continue
		}
		own++
		if r.Withdrawn && r.UpdatedAt <= by || r.KeepUntil <= by {
			out.Reports = append(out.Reports, r.ID)
		}
	}
	return out, own, nil
}

// dropTraces deletes the photos that no record names, and asks no more for such; asks for
// those that one names and that are missing here; and drops, of records that were erased longer
// than Config.Traces ago, what log and snapshots still hold.
func (n *Node) dropTraces(ctx context.Context) error {
	h := n.Home()
	removed := h != nil && h.Removed // such a post hears of nothing more
	if st := n.Stamp(); !removed && (!st.Connected || st.AgeMillis > listFresh.Milliseconds() || st.Diverged) {
		return nil // photos may be here that this node has not heard of yet
	}
	wanted := map[watchlist.BlobID]bool{}
	var missing []watchlist.BlobID
	asked := n.blobs.Missing() // before the list is read: what is asked for meanwhile may not be in it
	v, err := n.rep.Registry.View()
	if err != nil {
		return err
	}
	read := 0
	for r, err := range v.Records() {
		if err != nil {
			return errors.Join(err, v.Close())
		}
		if read++; read%restEvery == 0 {
			time.Sleep(time.Millisecond)
		}
		ids, absent := registry.Blobs(r, n.id.Setup.Origin.Country)
		for _, id := range ids {
			if !wanted[id] && !absent && h == nil && !n.blobs.Has(id) { // an edge post leaves them at home
				missing = append(missing, id)
			}
			wanted[id] = true
		}
	}
	if err := v.Close(); err != nil {
		return err
	}
	for _, p := range n.provisional.All() {
		for _, f := range p.Entry.Faces {
			wanted[f.Photo] = true
		}
	}
	n.blobs.Want(missing...)
	n.blobs.Forgo(slices.DeleteFunc(asked, func(id watchlist.BlobID) bool { return wanted[id] })...)
	dropped, err := n.blobs.Keep(ctx, func(id watchlist.BlobID) bool { return wanted[id] })
	if dropped > 0 {
		n.log.Info("photos that no record names were deleted", "event", "photos_deleted", "count", dropped)
	}
	if err != nil {
		return err
	}
	last, err := n.lastErasure(n.Now().Add(-n.cfg.Traces).UnixMilli())
	if err != nil {
		return err
	}
	if removed {
		last = max(last, n.emptiedBy())
	}
	if n.cfg.Forget != nil && n.forgotten.Load() < last {
		if err := n.cfg.Forget(ctx, last); err != nil {
			return err
		}
		n.forgotten.Store(last)
	}
	if last <= n.horizonNow() {
		return nil
	}
	return n.shortenLog(ctx, last)
}

// mustEmpty reports whether this is an edge post that was removed and whose disk still holds
// something of the list. Its machine may be in other hands: that does not wait for a day.
func (n *Node) mustEmpty() bool {
	h := n.Home()
	return h != nil && h.Removed && (n.emptied.Load() == 0 || n.horizonNow() < n.emptied.Load())
}

// emptiedBy is a raft index by which an edge post that was removed had deleted its list, 0
// while it still does.
func (n *Node) emptiedBy() uint64 {
	if len(n.rep.FSM.Received()) > 0 {
		return 0
	}
	n.emptied.CompareAndSwap(0, n.rep.FSM.Applied())
	return n.emptied.Load()
}

// lastErasure is the raft index of the newest erasure by a time, 0 for none.
func (n *Node) lastErasure(by int64) (last uint64, err error) {
	for after := ""; ; {
		list, next, err := n.rep.Registry.Erasures(after, 1000)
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

// shortenLog makes a snapshot, drops older ones, and lets go of the log before it but
// for a few entries, so that nothing here holds what was erased by an index.
func (n *Node) shortenLog(ctx context.Context, erased uint64) error {
	n.shortening.Lock()
	defer n.shortening.Unlock()
	usual := n.rep.Raft.ReloadableConfig()
	short := usual
	// No more than was written since: on a quiet cluster the usual number takes months.
	since := n.rep.Raft.LastIndex() - min(erased, n.rep.Raft.LastIndex())
	short.TrailingLogs = min(usual.TrailingLogs, keptBehind, since)
	if n.Home() != nil {
		// An edge post has no followers, and so few writes that the file which holds the
		// entries would be kept for months: only an empty one is dropped at once.
		short.TrailingLogs = 0
	}
	if err := n.rep.Raft.ReloadConfig(short); err != nil {
		return fmt.Errorf("shortening the log: %w", err)
	}
	err := n.rep.Await(ctx, n.rep.Raft.Snapshot())
	if errors.Is(err, raft.ErrNothingNewToSnapshot) {
		err = nil
	}
	if err = errors.Join(err, n.rep.Raft.ReloadConfig(usual)); err != nil {
		return fmt.Errorf("shortening the log: %w", err)
	}
	if err := n.rep.VerifySnapshot(ctx); err != nil {
		return err // the older ones are still needed
	}
	list, err := n.rep.Snapshots.List()
	if err != nil || len(list) == 0 || list[0].Index < erased { // nothing newer was written
		return err //nolint:wrapcheck // raft says what it was doing
	}
	for _, old := range list[1:] {
		if err := os.RemoveAll(filepath.Join(n.dir.Raft(), "snapshots", old.ID)); err != nil {
			return fmt.Errorf("dropping an old snapshot: %w", err)
		}
	}
	n.log.Info("log and snapshots were shortened; they hold nothing of records erased before", "event", "log_shortened", "index", n.horizonNow())
	return nil
}

// Horizon is the raft index such that nothing on this node's disk is as of an earlier
// one: log, snapshots, and what Config.Forget has dropped since the start. A record
// erased by it has left this node, but for pages of the registry's file that nothing was
// written over yet.
func (n *Node) Horizon() uint64 {
	if h := n.horizon.Load(); h != nil && time.Since(h.at) < horizonLife {
		return h.index
	}
	h := &horizon{index: n.horizonNow(), at: time.Now()}
	n.horizon.Store(h)
	return h.index
}

// horizon is one that was told.
type horizon struct {
	index uint64
	at    time.Time
}

func (n *Node) horizonNow() uint64 {
	first, err := n.rep.Log.Oldest()
	if err != nil || n.dir.Quarantined(n.dir.Raft()) || n.dir.Quarantined(n.dir.Registry()) {
		return 0
	}
	at := n.rep.FSM.Applied()
	if first > 0 {
		at = min(at, first-1)
	}
	if list, err := n.rep.Snapshots.List(); err == nil && len(list) > 0 {
		at = min(at, list[len(list)-1].Index)
	}
	if n.cfg.Forget != nil {
		at = min(at, n.forgotten.Load())
	}
	return at
}
