package feedserve

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// maxBack is about how many bytes one TakeBack has.
const maxBack = 40 << 10

// lacks reports whether a recipient that has accepted from leaves of an epoch may hold some
// that this cluster has lost, and that it was not asked for yet.
func lacks(f *registry.Feed, epoch, from uint64) bool {
	if f.Lost != nil && f.Lost.At == 0 && mayHaveOtherLog(f, epoch) {
		return true // The sizes of two logs can't be compared.
	}
	return f.Lost != nil && f.Fork != nil && epoch >= f.Fork.Epoch && epoch < f.Epoch && from > max(f.Fork.Size, f.Lost.Size)
}

// remains tells a recipient what is left here of the feed: the number of leaves (8 bytes)
// and the table of bucket hashes.
func (s *Server) remains(r *request, n *moment) (answer, error) {
	contact, _ := s.Seen(r.to)
	if s.held(r.to).owesProof.Load() || mayHaveOtherLog(&n.f, contact.Epoch) {
		return answer{body: append(binary.BigEndian.AppendUint64(nil, 0), n.m.live.Table()...)}, nil
	}
	if n.f.Lost == nil || n.f.Fork == nil {
		return answer{}, errBadRequest
	}
	return answer{body: append(binary.BigEndian.AppendUint64(nil, n.f.Fork.Size), n.m.live.Table()...)}, nil
}

// serveHandIn takes what a recipient holds beyond what is left here.
func (s *Server) serveHandIn(w http.ResponseWriter, req *http.Request, g guest, in *held) error {
	b, err := io.ReadAll(http.MaxBytesReader(w, req.Body, feed.MaxHandIn))
	if err != nil {
		return errBadRequest
	}
	h, err := feed.DecodeHandIn(b)
	if err == nil && in.owesProof.Load() {
		// The recipient hands in anew, once it can be told what is left.
		err = cmp.Or(s.takeProof(req.Context(), g.to, h), error(errUnfinished))
	} else if err == nil {
		b, err = s.handedIn(req.Context(), g.to, h)
	}
	if feed.ReasonOf(err) != "" {
		err = errBadRequest
	}
	if err != nil {
		return err
	}
	if _, err := w.Write(b); err != nil {
		s.cfg.Logger.Debug("a recipient got no answer", "partner", g.to, "error", err)
	}
	return nil
}

// handedIn takes over what a recipient hands in, and gives the photos to ask it for. What does
// not hold is a *feed.Rejection.
func (s *Server) handedIn(ctx context.Context, to string, h feed.HandIn) ([]byte, error) {
	var list []command.TakeBack
	now, trusted := s.Clock()
	err := s.at(to, func(n *moment) (err error) {
		if list, err = n.back(h, s.cfg.Logger); trusted {
			n.redateLeapt(list, now.UnixMilli())
		}
		return err
	})
	if r := feed.ReasonOf(err); r != "" {
		s.cfg.Logger.Warn("what a recipient hands in of its feed does not hold", "event", "feed_hand_in_refused", "partner", to, "reason", string(r))
	}
	for i := 0; err == nil && i < len(list); i++ {
		list[i].Photos = true
		err = s.takeBack(ctx, to, list[i])
	}
	if err != nil {
		return nil, err
	}
	return s.lostPhotos(ctx, to, list)
}

// takeBack has one part of it written and recorded, and returns when it is here.
func (s *Server) takeBack(ctx context.Context, to string, c command.Body) error {
	r, err := s.cfg.Propose(ctx, command.New(to, c))
	if err == nil && r.Code == command.OK {
		err = s.cfg.Wait(ctx, r.Index)
	}
	if err != nil {
		return errors.Join(errUnfinished, fmt.Errorf("taking records back: %w", err))
	}
	if r.Code != command.OK {
		return errBadRequest
	}
	if s.cfg.TakenBack == nil {
		return nil
	}
	return s.cfg.TakenBack(ctx, to, c, r)
}

// back verifies what a recipient hands in, and makes the commands that take it over.
func (n *moment) back(h feed.HandIn, log *slog.Logger) ([]command.TakeBack, error) {
	if n.f.Lost == nil || n.f.Fork == nil {
		return nil, errBadRequest
	}
	keys, err := n.listOwnKeys()
	if err != nil {
		return nil, err
	}
	c, buckets, err := h.Open(n.f.ID, keys, n.f.Fork.Epoch, n.f.Epoch)
	if err != nil {
		return nil, err
	}
	out := &taking{feed: string(n.f.ID), extras: feed.ExtrasFor(n.f.ID, max(n.f.BodyVersion(), feed.BodiesV8))}
	for i, list := range buckets {
		if err := n.bucketBack(out, &c, h.Buckets[i].Number, list); err != nil {
			return nil, err
		}
	}
	if len(out.unclear) > 0 {
		log.Warn("records stay in force that a recipient was no longer shown: check whether they were withdrawn since the backup",
			"event", "feed_ending_unclear", "partner", n.f.ID.To(), "records", out.unclear)
	}
	if h.Last {
		out.now.Size = max(c.Size, n.f.Fork.Size)
	}
	list := out.end()
	for i := 0; i < len(list); i++ {
		list[i].AsOf, list[i].PolicyLost = c.Issued, n.hasLostPolicy(&c)
	}
	return list, nil
}

// listOwnKeys returns the online keys in force. A key that was revoked has signed nothing that comes back.
func (n *moment) listOwnKeys() (keys []string, _ error) {
	b, err := n.border()
	return watchlist.Map(b.Signers, func(s watchlist.FeedSigner) string { return s.Verifier }), err
}

// hasLostPolicy reports whether a partner's checkpoint follows a sharing policy that was set after the state that is left.
func (n *moment) hasLostPolicy(c *feed.Checkpoint) bool {
	return n.f.ID.Post() == "" && c.Policy > n.f.Lost.Policy
}

// redateLeapt dates records that were written by a leapt time to the start of this epoch. They would otherwise count as newer than
// every decision since the restore, and undo a withdrawal.
func (n *moment) redateLeapt(list []command.TakeBack, now int64) {
	restored := now
	if n.f.Keys.Epoch == n.f.Epoch {
		restored = n.f.KeyedAt
	}
	redate := func(created, updated *int64) {
		if clock.Contradicts(now, *updated) {
			*created, *updated = min(*created, restored), restored
		}
	}
	for _, c := range list {
		for i := range c.Entries {
			redate(&c.Entries[i].Entry.CreatedAt, &c.Entries[i].Entry.UpdatedAt)
		}
		for i := range c.Reports {
			redate(&c.Reports[i].CreatedAt, &c.Reports[i].UpdatedAt)
		}
	}
}

// bucketBack compares one bucket with what is left of it here.
func (n *moment) bucketBack(out *taking, c *feed.Checkpoint, bucket int, list []feed.Change) error {
	there := map[string]bool{}
	for i := range list {
		x := &list[i]
		there[x.Leaf.Record] = true
		// Partners have their own records themselves, whatever a post holds of them.
		if bytes.Equal(n.m.live.Hash(x.Leaf.Record), x.Hash) || watchlist.EntryID(x.Leaf.Record).Origin() != n.f.ID.Origin() {
			continue
		}
		if x.Elided {
			if _, known, err := n.v.FeedRecord(&n.f, x.Leaf.Record); err != nil {
				return err
			} else if !known {
				out.name(&out.now.Unread, x.Leaf.Record)
			} else if len(n.m.live.Hash(x.Leaf.Record)) == 0 {
				out.name(&out.now.Held, x.Leaf.Record)
			}
			continue
		}
		hasMoved := mayHaveMoved(&n.f, c.Epoch) && registry.HasMoved(c.Feed, c.Fork)
		if hasMoved || mayHaveRestarted(&n.f, c.Epoch) {
			isKnown, err := n.isSameRevision(x.Leaf)
			if err != nil {
				return err
			}
			if isKnown {
				continue
			}
		}
		if err := out.add(x); err != nil {
			return err
		}
	}
	common := n.common(c)
	// A post that was moved after an earlier restore no longer shows which of these leaves it once had.
	isForkUnknown := common == 0 && registry.HasMoved(c.Feed, c.Fork)
	if isForkUnknown {
		common = n.f.Fork.Size
	}
	for _, id := range n.m.live.Records(bucket) {
		at, known, err := n.v.FeedRecord(&n.f, id)
		if err != nil || !known {
			return errors.Join(err, errMirror)
		}
		if there[id] || watchlist.EntryID(id).Origin() != n.f.ID.Origin() {
			continue
		}
		if at >= common {
			if common == n.f.Fork.Size && !isForkUnknown { // Otherwise the record may never have reached the recipient.
				out.name(&out.now.Absent, id)
			}
			continue
		}
		last, err := n.v.FeedLeaf(&n.f, at)
		if err != nil {
			return err
		}
		// The record still holds here. If it had ended by the checkpoint's time, that time may have leapt, and proves no withdrawal.
		endedByDate := last.Live() && last.Leaf.Expires <= c.Issued
		hasOtherPolicy := n.f.ID.Post() == "" && c.Policy != n.f.Lost.Policy
		if endedByDate || hasOtherPolicy || isForkUnknown {
			out.name(&out.now.Doubted, id)
			out.now.Unclear++
			out.unclear = append(out.unclear, id)
			continue
		}
		out.room(len(id) + 8)
		out.now.Ended = append(out.now.Ended, watchlist.EntryID(id))
	}
	return nil
}

// common is how many of the leaves that are left here were also those of the checkpoint's
// epoch: only of these records can it tell that they had ended.
func (n *moment) common(c *feed.Checkpoint) uint64 {
	switch {
	case c.Epoch == n.f.Fork.Epoch:
		return min(n.f.Fork.Size, c.Size)
	case registry.HasMoved(c.Feed, c.Fork) && mayHaveMoved(&n.f, c.Epoch):
		return n.f.Fork.Size // A post moves only when it holds all its leaves.
	case c.Fork != nil && c.Fork.Epoch == n.f.Fork.Epoch:
		return min(n.f.Fork.Size, c.Fork.Size)
	}
	return 0
}

// taking gathers records for commands of a bounded size.
type taking struct {
	feed string
	now  command.TakeBack
	size int
	done []command.TakeBack
	// unclear lists the records that command.TakeBack.Unclear only counts.
	unclear []string
	// extras are those that all members read.
	extras feed.Extras
}

// name adds a record to list, which is one of the fields of t.now.
func (t *taking) name(list *[]watchlist.EntryID, id string) {
	t.room(len(id) + 8)
	*list = append(*list, watchlist.EntryID(id))
}

// room begins another command when the present one is full.
func (t *taking) room(size int) {
	if t.size > 0 && t.size+size > maxBack {
		t.done, t.now, t.size = append(t.done, t.now), command.TakeBack{}, 0
	}
	t.now.Feed = t.feed
	t.size += size
}

func (t *taking) add(c *feed.Change) error {
	var v any = c.Entry
	switch {
	case c.Unfit != "":
		t.name(&t.now.Unread, c.Leaf.Record)
		return nil // by the rules of another release: a person has to write it anew
	case c.Report != nil:
		v = c.Report
	case c.Hit != nil:
		v = c.Hit
	}
	b, err := command.Marshal(v)
	if err != nil {
		return err
	}
	t.room(len(b) + 8)
	switch {
	case c.Entry != nil:
		t.now.Entries = append(t.now.Entries, command.ReturnedEntry{Entry: *c.Entry, Groups: c.Leaf.Groups})
	case c.Report != nil:
		t.now.Reports = append(t.now.Reports, *c.Report)
	default:
		t.now.Hits = append(t.now.Hits, *t.extras.LimitHit(c.Hit))
	}
	return nil
}

// end gives the commands; the last one has the size, if any.
func (t *taking) end() []command.TakeBack {
	if t.size > 0 || t.now.Unclear+t.now.Size > 0 {
		t.now.Feed = t.feed
		t.done = append(t.done, t.now)
	}
	return t.done
}
