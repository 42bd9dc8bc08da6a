package fsm

import (
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// collect forgets what is past its time, at most maxCollect records per command,
// in the order of the expiry queue, which is the same on every node.
func (s *step) collect() error {
	if _, isReset := s.env.Body.(command.ClockReset); isReset {
		return nil // Nothing more may end by the time that this command takes back.
	}
	for range maxCollect {
		d, ok, err := s.tx.NextDue(s.now)
		if err != nil || !ok {
			return err
		}
		later, done, err := s.expire(d)
		if err != nil {
			return err
		}
		if !done {
			// The line stays at the head, for the next command.
			return nil
		}
		if err := s.tx.Dequeue(d); err != nil {
			return err
		}
		if later > s.now {
			if err := s.queue(later, d.Bucket, d.Key); err != nil {
				return err
			}
		}
	}
	return nil
}

// expire removes the record of a queue line if it is due. later is when it will
// be, if its end moved; done is false when a part is left for the next time.
func (s *step) expire(d registry.Due) (later int64, done bool, err error) {
	switch d.Bucket {
	case registry.DueIdem:
		return s.expireIdem(d.Key)
	case registry.DueSession:
		return s.expireSession(string(d.Key))
	case registry.DueToken:
		return s.expireToken(d.Key)
	case registry.DueBatch:
		return s.expireBatch(watchlist.BatchID(d.Key))
	case registry.DueFeedEnd:
		return 0, true, s.endRecord(string(d.Key))
	case registry.DueReceived:
		return s.expireReceived(d.Key)
	case registry.DueAdjudication:
		return 0, true, s.expireAdjudication(watchlist.AdjudicationID(d.Key))
	case registry.DueClearance:
		return 0, true, s.expireClearance(d.Key)
	case registry.DueCheckpoint:
		return 0, true, registry.Checkpoints.Drop(s.tx, d.Key)
	case registry.DueCase:
		return 0, true, s.expireCase(watchlist.CaseID(d.Key))
	case registry.DueExhibit:
		return 0, true, s.expireExhibit(d.Key)
	case registry.DueAccount:
		return 0, true, s.expireAccount(watchlist.UserID(d.Key))
	case registry.DueTakenOff:
		return 0, true, registry.TakenOff.Drop(s.tx, watchlist.EntryID(d.Key))
	case registry.DueJournal:
		return 0, true, s.expireJournaled(string(d.Key))
	case registry.DueReturned:
		later, err = s.expireReturned(d.Key)
		return later, true, err
	case registry.DueKey:
		return 0, true, s.expireKey(watchlist.KeyID(d.Key))
	}
	return 0, false, fmt.Errorf("registry bucket expiry: %w: unknown line", registry.ErrCorrupt)
}

func (s *step) expireIdem(key []byte) (int64, bool, error) {
	r, found, err := optional(s.tx.IdemAt(key))
	// A key that was used again after its window has a line of its own.
	if err != nil || !found || r.At+IdemWindow > s.now {
		return 0, true, err
	}
	return 0, true, s.tx.DropIdem(key)
}

func (s *step) expireSession(hash string) (int64, bool, error) {
	r, found, err := optional(registry.Sessions.Get(s.tx, hash))
	if err != nil || !found || r.ExpiresAt > s.now {
		return r.ExpiresAt, true, err
	}
	return 0, true, registry.Sessions.Drop(s.tx, hash)
}

func (s *step) expireToken(hash []byte) (int64, bool, error) {
	r, found, err := optional(registry.Tokens.Get(s.tx, hash))
	if err != nil || !found || r.ExpiresAt > s.now {
		return r.ExpiresAt, true, err
	}
	return 0, true, registry.Tokens.Drop(s.tx, hash)
}

// expireBatch forgets the earlier versions that a batch kept, then the batch.
func (s *step) expireBatch(id watchlist.BatchID) (int64, bool, error) {
	b, found, err := optional(registry.Batches.Get(s.tx, id))
	if err != nil || !found || b.UndoUntil > s.now {
		return b.UndoUntil, true, err
	}
	list, err := s.tx.Undos(id, maxCollect)
	if err != nil {
		return 0, false, err
	}
	for _, u := range list {
		if err := s.tx.DropUndo(id, u); err != nil {
			return 0, false, err
		}
	}
	reports, err := s.tx.ReportUndos(id, maxCollect)
	if err != nil {
		return 0, false, err
	}
	for _, u := range reports {
		if err := s.tx.DropReportUndo(id, u.Report); err != nil {
			return 0, false, err
		}
	}
	if len(list) == maxCollect || len(reports) == maxCollect {
		return 0, false, nil
	}
	return 0, true, registry.Batches.Drop(s.tx, id)
}
