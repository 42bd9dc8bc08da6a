package stop

import (
	"context"
	"errors"
	"fmt"
	"os"

	"vigie/internal/wait"
	"vigie/watchlist"
)

// runHandOver sends an edge post's attachments home until ctx ends. It runs beside the outbox, so that no verdict waits
// for a photo.
func (s *Referrals) runHandOver(ctx context.Context) {
	s.Pace.Repeat(ctx, sweepEvery, maxHandOverPause, func() error {
		if !s.IsEdgePost() {
			return nil
		}
		return wait.Ignore(s.handOver(ctx), watchlist.ErrNoLeader)
	}, func(err error) {
		s.Log.Warn("the attachment of a referral has not reached the home cluster; it is tried again", "error", err)
	})
}

// handOver sends home each attachment that the home lacks. The files come in random order, so that one that always fails does not
// hold up the others.
func (s *Referrals) handOver(ctx context.Context) error {
	for _, f := range s.Store.list() {
		// A file may have been erased meanwhile, and its record may not be here yet.
		if err := s.copyHome(ctx, f); err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
	}
	return nil
}

// copyHome sends an attachment once the home has all verdicts on it. Until then the home may take its referral for closed.
func (s *Referrals) copyHome(ctx context.Context, f file) error {
	record, err := s.Records.Adjudication(f.record)
	if err != nil {
		return err
	}
	st, err := s.readStop(&record)
	if err != nil {
		return err
	}
	version := s.describeVersion(f, st)
	if !s.IsLoaded() || st.isUnsent() || s.Copies.SentVersion(f.record) == version {
		return nil
	}
	if keeps, err := s.keepsAttachment(st); err != nil || !keeps {
		return err
	}
	a, err := s.Store.get(f.record)
	if err != nil {
		return err
	}
	if err := s.Home.SendAttachment(ctx, a); err != nil {
		return err
	}
	return s.Copies.NoteSent(f.record, version)
}

// describeVersion returns a text that changes when the home needs an attachment again: the file has changed, or the home may have
// erased its copy before it heard of the post's decision.
func (s *Referrals) describeVersion(f file, st stop) string {
	var written int64
	if info, err := os.Stat(s.Store.path(f)); err == nil {
		written = info.ModTime().UnixNano()
	}
	var conflict watchlist.Conflict
	disputes, wasOverdue := 0, false
	for _, record := range st {
		conflict = max(conflict, record.Conflict)
		disputes += record.Disputes
		wasOverdue = wasOverdue || record.DecidedAt >= record.ReferredAt()+watchlist.KeepAttachment
	}
	return fmt.Sprint(written, " ", conflict, " ", disputes, " ", wasOverdue)
}

// isDoneAtPost reports whether an edge post needs an attachment no longer: the home has it, and the case has been over for 72 hours.
func (s *Referrals) isDoneAtPost(f file, st stop) bool {
	if !st[0].Local.IsCopy || st.isUnsent() || !st.isOverAtPost(s.Now().UnixMilli()) {
		return false
	}
	return s.Copies.SentVersion(f.record) == s.describeVersion(f, st)
}
