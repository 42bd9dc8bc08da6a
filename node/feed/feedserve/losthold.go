package feedserve

import (
	"context"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// errHeldBack has a partner keep what it holds and ask again. Partners of every release know its word.
var errHeldBack = &problem{503, "busy"}

// errExportHeldBack explains errHeldBack to whoever writes a courier's file.
var errExportHeldBack = watchlist.ValidationError{{
	Code: "not_allowed",
	Detail: "since the restore or recovery, this file could take records from the partner, or show it others than before: " +
		"'vigie country returned' says what to do first",
}}

// checkSettled refuses to serve a partner that could lose or gain records through a loss here. An edge post is always served,
// because its officers need the withdrawals.
func (n *moment) checkSettled() error {
	if !n.f.IsHeldBack() {
		return nil
	}
	return errHeldBack
}

// noteNothingHeld records the answer of a recipient that has from leaves of an epoch, if none of them was lost here.
func (s *Server) noteNothingHeld(ctx context.Context, f *registry.Feed, epoch, from uint64) {
	if f.Lost == nil || f.Fork == nil || f.Lost.At != 0 || f.Lost.Resumed {
		return
	}
	servedBefore := epoch == f.Epoch && f.ID.Post() == "" // An earlier release held nothing back.
	// A recipient in an epoch before the fork has had nothing since, as when it still waited for a certificate after an earlier loss.
	holdsNothingLost := from == 0 || epoch < f.Fork.Epoch || (epoch == f.Fork.Epoch && from <= f.Fork.Size)
	if !servedBefore && !holdsNothingLost {
		return
	}
	list, err := s.answerUnchanged(f, !servedBefore && from > 0)
	for i := 0; err == nil && i < len(list); i++ {
		err = s.takeBack(ctx, f.ID.To(), list[i])
	}
	if err != nil {
		s.cfg.Logger.Debug("a recipient's answer could not be recorded; it asks again", "partner", f.ID.To(), "error", err)
	}
}

// answerUnchanged returns the commands for a recipient that has nothing to give back. holds means that it has the records of the
// state that is left, and so those that the answers of others have taken off the list since.
func (s *Server) answerUnchanged(f *registry.Feed, holds bool) ([]command.TakeBack, error) {
	marks, err := registry.ReturnedItems.List(s.cfg.Registry)
	if err != nil {
		return nil, err
	}
	out := &taking{feed: string(f.ID)}
	err = s.at(f.ID.To(), func(n *moment) error {
		for _, m := range marks {
			if !holds || m.Own || m.Groups != 0 {
				continue
			}
			if at, known, err := n.v.FeedRecord(&n.f, string(m.Entry)); err != nil {
				return err
			} else if known && (at >= f.Fork.Size || len(n.m.live.Hash(string(m.Entry))) > 0) {
				out.name(&out.now.Held, string(m.Entry))
			}
		}
		return nil
	})
	out.now.Size = max(f.Fork.Size, 1)
	return out.end(), err
}
