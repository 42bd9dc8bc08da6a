package referral

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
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
)

// Run erases attachments when their time has come, and sends those of an edge post home, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var handing sync.WaitGroup
	defer handing.Wait()
	handing.Go(func() { s.runHandOver(ctx) })
	for pause := sweepEvery; rpc.Pause(ctx, pause); {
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
func (s *Service) sweep() error {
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

func (s *Service) sweepFile(f file) error {
	record, err := s.Records.Adjudication(f.record)
	if errors.Is(err, watchlist.ErrNotFound) {
		if s.Now().UnixMilli() < f.at+watchlist.KeepAttachment {
			return nil
		}
		return s.Store.erase(f.record)
	} else if err != nil {
		return err
	}
	keeps, err := s.keepsAttachment(&record)
	if err != nil {
		return err
	}
	if !keeps || s.isDoneAtPost(f, &record) {
		return s.Store.erase(f.record)
	}
	return s.Store.markHit(f.record, record.Status == watchlist.VerdictConfirmed)
}

// keepsAttachment reports whether a record may have an attachment now: its time is not over, and it is a hit on a person
// or its entry or reported document has not been erased.
func (s *Service) keepsAttachment(record *watchlist.Adjudication) (bool, error) {
	if s.Now().UnixMilli() >= record.AttachmentUntil() {
		return false, nil
	}
	if record.Compared != nil || (record.Status == watchlist.VerdictConfirmed && !record.Document) {
		return true, nil // An open referral closes by itself when its entry ends, unless the entry was merged.
	}
	id := record.EntryID()
	_, err := s.Registry.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		_, err = s.Registry.Report(watchlist.ReportID(id))
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		return slices.ContainsFunc(s.Provisional(), func(p watchlist.ProvisionalEntry) bool { return p.Entry.ID == id }), nil
	}
	return err == nil, err
}
