package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// headsEvery is how often the log of heads gets a leaf while the feeds go on, in
// milliseconds. It is part of the replicated behaviour.
const headsEvery = 10 * 60 * 1000

// logHeads adds a leaf to the log of heads: at once when a feed begins or ends.
func (s *step) logHeads() error {
	if s.reader < command.FeedsLevel {
		return nil
	}
	var now []registry.FeedHead
	epoch := uint64(0)
	for _, f := range s.feeds {
		if f.Ended || f.Opening || f.publisher == nil || f.Country == "" {
			continue
		}
		root, err := feed.FrontierRoot(f.Size, f.Frontier)
		if err != nil {
			return err
		}
		now, epoch = append(now, registry.FeedHead{Feed: f.ID, Size: f.Size, Root: root}), f.Epoch
	}
	if len(now) == 0 {
		return nil
	}
	l, err := s.tx.HeadsLog()
	if _, err := exists(err); err != nil {
		return err
	}
	if l.Epoch != epoch {
		l = registry.HeadsLog{Epoch: epoch, Frontier: [][]byte{}}
	}
	sameFeeds := slices.EqualFunc(l.Feeds, now, func(a, b registry.FeedHead) bool { return a.Feed == b.Feed })
	sameSizes := sameFeeds && slices.EqualFunc(l.Feeds, now, func(a, b registry.FeedHead) bool { return a.Size == b.Size })
	if sameSizes || sameFeeds && s.now-l.At < headsEvery {
		return nil
	}
	l.At, l.Feeds = s.now, now
	leaf, err := l.Leaf()
	if err != nil {
		return err
	}
	hash, err := leaf.Hash()
	if err != nil {
		return err
	}
	if l.Frontier, err = feed.Grow(l.Size, l.Frontier, hash); err != nil {
		return err
	}
	l.Size++
	return s.tx.AddHeads(l, hash)
}

// headsSeen notes what a partner shows to all.
func (s *step) headsSeen(c *command.HeadsSeen) (command.Result, error) {
	kept, err := s.tx.Received(c.Origin)
	if err != nil || kept.Removed != nil || kept.Feed == "" {
		return refuseMissing(err)
	}
	h := watchlist.ValueOf(kept.Heads)
	if len(c.Note) > 0 {
		r, err := feed.DecodeRatchet(kept.Ratchet)
		if err != nil {
			return command.Result{}, err
		}
		got, err := newerHeads(r, h, c)
		if reason := feed.ReasonOf(err); reason != "" {
			return command.Result{Code: command.FeedRefused, Reason: string(reason)}, nil
		} else if err != nil {
			return command.Result{}, err
		}
		if got.Epoch > h.Epoch {
			h.With, h.Split = nil, nil
		}
		h.Epoch, h.Size, h.Root, h.Note, h.At = got.Epoch, got.Size, got.Root, c.Note, s.now
	}
	for _, with := range c.With {
		h.With = slices.DeleteFunc(slices.Clone(h.With), func(w registry.HeadsWith) bool { return w.Country == with })
		h.With = append(h.With, registry.HeadsWith{Country: with, At: s.now})
	}
	if c.Reason != "" && h.Split == nil && len(c.Reason)+len(c.Detail) <= 2*watchlist.MaxShort {
		h.Split = &registry.HeadsSplit{Reason: c.Reason, Detail: c.Detail, With: c.By, Note: c.Other, At: s.now}
	}
	kept.Heads, s.received = &h, true
	return command.Result{Code: command.OK}, s.tx.PutReceived(kept)
}

// newerHeads checks that a log continues the one that is kept.
func newerHeads(r feed.Ratchet, kept registry.ReceivedHeads, c *command.HeadsSeen) (feed.Heads, error) {
	got, err := r.OpenHeads(c.Note)
	if err != nil {
		return got, err
	}
	proof, err := feed.SplitHashes(c.Proof)
	if err != nil {
		return got, err
	}
	return got, got.Continues(feed.Heads{Epoch: kept.Epoch, Size: kept.Size, Root: kept.Root}, proof)
}
