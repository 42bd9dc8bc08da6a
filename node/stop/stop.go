package stop

import (
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// stop holds a record, and after it the others that share its traveller's attachment.
type stop []*watchlist.Adjudication

func (s *Referrals) readStop(record *watchlist.Adjudication) (stop, error) {
	return lifecycle.ListSharingTraveller(record, s.Records)
}

// isHit reports whether the traveller is confirmed or was arrested on any record, or was noted with a listed object.
func (st stop) isHit() bool {
	return slices.ContainsFunc(st, func(a *watchlist.Adjudication) bool {
		return a.Status == watchlist.VerdictConfirmed || a.HadCustody() || lifecycle.IsSighting(a)
	})
}

func (st stop) isUnsent() bool {
	return slices.ContainsFunc(st, func(a *watchlist.Adjudication) bool { return a.Local.Unsent })
}

// isOverAtPost reports whether the traveller has left, and no record has changed for 72 hours.
func (st stop) isOverAtPost(now int64) bool {
	return !slices.ContainsFunc(st, func(a *watchlist.Adjudication) bool {
		return now < a.ChangedAt+watchlist.KeepAttachment || lifecycle.IsAtPost(a) || lifecycle.AwaitsSearch(a)
	})
}

// keepsAttachment reports whether any record of a stop needs the attachment now.
func (s *Referrals) keepsAttachment(st stop) (bool, error) {
	for _, record := range st {
		if needs, err := s.needsAttachment(record); needs || err != nil {
			return needs, err
		}
	}
	return false, nil
}

// needsAttachment reports whether a record may have an attachment now: its time is not over, and it is a hit on a person
// or its entry or reported document has not been erased. A held person's papers also stay until they were searched again.
func (s *Referrals) needsAttachment(record *watchlist.Adjudication) (bool, error) {
	if lifecycle.AwaitsSearch(record) {
		return true, nil
	}
	if s.Now().UnixMilli() >= lifecycle.KeepAttachmentUntil(record) {
		return false, nil
	}
	if record.HasExtract() || (record.Status == watchlist.VerdictConfirmed && !record.Document) {
		return true, nil // An open referral closes by itself when its entry ends, unless the entry was merged.
	}
	if record.Local.Unsent && record.Action != "" {
		return true, nil // Its alert may have left this list before the cluster could give the record an extract.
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
