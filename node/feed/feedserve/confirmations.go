package feedserve

import (
	"context"
	"encoding/hex"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// noteConfirmation records that a partner's request for news confirms a withdrawal, so that no node names that partner any more.
// After a failure, the next request confirms it again.
func (s *Server) noteConfirmation(ctx context.Context, r *request, f *registry.Feed) {
	size, known := r.number("from"), f.CountHeld(f.FindConfirmed())
	isLast := f.Former != nil && f.Walk == "" && size == f.Size
	holds := r.post == nil && r.q.Get("held") != "" && r.number("epoch") == f.Epoch
	if !holds || s.cfg.Propose == nil || (size <= known && !isLast) {
		return
	}
	isNews := false
	err := s.at(r.to, func(n *moment) error {
		if n.m.withdrawn <= known && !isLast {
			return nil
		}
		root, err := feed.Root(n.m.tree, size)
		isNews = err == nil && hex.EncodeToString(root) == r.q.Get("root")
		return err
	})
	if isNews {
		ctx, cancel := context.WithTimeout(ctx, bodiesTimeout)
		defer cancel()
		_, err = s.apply(ctx, r.to, command.FeedCosigned{Feed: string(f.ID), Epoch: f.Epoch, Size: size, Note: []byte{}})
	}
	if err != nil {
		s.cfg.Logger.Debug("a partner's confirmation could not be recorded", "partner", r.to, "error", err)
	}
}
