package stop

import (
	"context"
	"errors"
	"sync"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// sweepEvery is the usual pause between two looks at all attachments. A node with many hits pauses sweepRest times as
	// long as a look took, if that is longer.
	sweepEvery = time.Second
	sweepRest  = 100
	// failurePause is the pause after a look that failed, so that a broken disk does not flood the log.
	failurePause = 30 * time.Second
	// maxListAge is how old the list may be when the attachment of a hit is erased by it.
	maxListAge = time.Minute
	// maxHandOverPause bounds the pause between two tries to send an attachment home. Each try costs the link a photo.
	maxHandOverPause = 15 * time.Minute
	// moveAhead is how long before a record is deleted its attachment goes to another record of the stop, in milliseconds.
	moveAhead = watchlist.KeepOpen / 2
)

// Run erases attachments when their time has come, and exchanges them between edge posts and their home, until ctx ends.
func (s *Referrals) Run(ctx context.Context) {
	var handing sync.WaitGroup
	defer handing.Wait()
	handing.Go(func() { s.runHandOver(ctx) })
	handing.Go(func() { s.runCorrections(ctx) })
	handing.Go(func() { s.runCopies(ctx) })
	for pause := sweepEvery; wait.Beat(ctx, pause); {
		begin := time.Now()
		err := s.sweep()
		pause = min(max(sweepEvery, sweepRest*time.Since(begin)), failurePause)
		if err != nil {
			pause = failurePause
			s.Log.Error("the attachment of a referral could not be erased; it is tried again", "event", "attachment_kept", "error", err)
		}
	}
}

// sweep erases every attachment that must go. One that fails does not hold up the others.
func (s *Referrals) sweep() error {
	files := s.Store.list()
	if len(files) == 0 {
		return nil
	}
	st := s.Stamp()
	current := s.IsLoaded() && st.Connected && !st.Diverged && st.AgeMillis <= maxListAge.Milliseconds()
	var errs []error
	for _, f := range files {
		// A registry that is being rebuilt shows earlier states, in which a hit was undecided or unknown.
		if current || !f.hit {
			errs = append(errs, s.sweepFile(f))
		}
	}
	return errors.Join(errs...)
}

func (s *Referrals) sweepFile(f file) error {
	record, err := s.Records.Adjudication(f.record)
	if errors.Is(err, watchlist.ErrNotFound) {
		if s.Now().UnixMilli() < f.at+watchlist.KeepAttachment {
			return nil
		}
		return s.Store.erase(f.record)
	} else if err != nil {
		return err
	}
	st, err := s.readStop(&record)
	if err != nil {
		return err
	}
	keeps, err := s.keepsAttachment(st)
	if err != nil {
		return err
	}
	if !keeps || s.isDoneAtPost(f, st) {
		return s.Store.erase(f.record)
	}
	keeper := lifecycle.FindLastKeeper(st)
	if keeper.AttachmentUntil() > record.KeepUntil() && s.Now().UnixMilli() >= record.KeepUntil()-moveAhead {
		return s.moveFile(f, keeper)
	}
	return s.Store.markHit(f.record, st.isHit())
}

// moveFile gives an attachment to a record that outlives the one for which it was sent.
func (s *Referrals) moveFile(f file, to *watchlist.Adjudication) error {
	a, err := s.Store.get(f.record)
	if err != nil {
		return err
	}
	a.Record, a.By = to.ID, to.Encounter.By
	if err := s.Store.put(a); err != nil {
		return err
	}
	if err := s.Store.markHit(to.ID, true); err != nil {
		return err
	}
	return s.Store.erase(f.record)
}
