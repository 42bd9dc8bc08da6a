package upstream

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// copyTimeout is how long a post waits for its own copy of a clearance that its home has taken.
const copyTimeout = 5 * time.Second

// ClearAtHome has this edge post's home apply the clearance of a command. The result's index is one of this post's log. The error is
// watchlist.ErrNoLeader while the link is down, and wraps context.DeadlineExceeded if the outcome is unknown.
func (s *Service) ClearAtHome(ctx context.Context, e *command.Envelope, c watchlist.Clearance) (command.Result, error) {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return command.Result{}, watchlist.ErrNoLeader
	}
	r, err := s.puller.SendClearance(ctx, h, feedserve.PostClearance{Clearance: c, Actor: e.Actor, IdemKey: e.IdemKey, IdemHash: e.IdemHash})
	if err != nil {
		return r, errors.Join(context.DeadlineExceeded, err)
	}
	if r.Code == command.OK && !r.Replayed {
		s.awaitCopy(ctx, r.Entry, &c)
	}
	r.Index, _, _ = s.Cluster.Registry().Position()
	return r, nil
}

// awaitCopy gives the home's notes a moment to bring a clearance or its revocation here, so that the next search goes by it.
func (s *Service) awaitCopy(ctx context.Context, entry watchlist.EntryID, c *watchlist.Clearance) {
	ctx, cancel := context.WithTimeout(ctx, copyTimeout)
	defer cancel()
	for wait.Sleep(ctx, taskEvery/5) == nil {
		copies, err := s.Cluster.Registry().Clearances(entry)
		var salt []byte // A revocation has none.
		if i := slices.IndexFunc(copies, func(x watchlist.Clearance) bool { return x.Adjudication == c.Adjudication }); i >= 0 {
			salt = copies[i].Salt
		}
		if err != nil || bytes.Equal(salt, c.Salt) {
			return
		}
	}
}
