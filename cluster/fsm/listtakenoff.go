package fsm

import (
	"crypto/sha256"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/takenoff"
)

// keepDigests replaces what editions know of an entry by digests, before the entry is erased.
func (s *step) keepDigests(e *watchlist.Entry) error {
	history, err := s.tx.EntryChanges(e.ID)
	if err != nil {
		return err
	}
	parts, err := registry.MergedParts.Select(s.tx, e.ID)
	if err != nil {
		return err
	}
	if err := s.tx.DropMergedParts(e.ID); err != nil {
		return err
	}
	key, err := s.loadDigestKey()
	if err != nil {
		return err
	}
	digests := takenoff.DigestByList(key, e, history, parts)
	if len(digests) == 0 {
		return nil // Only an entry that came from a list leaves digests.
	}
	if s.reader >= command.StopsLevel {
		digests = takenoff.Digest(key, e, history, parts)
	}
	return s.putDigests(e.ID, digests)
}

// keepReportDigests is keepDigests for a reported document.
func (s *step) keepReportDigests(r *watchlist.ReportedDocument) error {
	if s.reader < command.RegistersLevel {
		return nil
	}
	id := watchlist.EntryID(r.ID)
	sent, err := registry.SentVersions.ListOf(s.tx, id)
	if err != nil {
		return err
	}
	key, err := s.loadDigestKey()
	if digests := takenoff.DigestFound(key, r, sent); err == nil && len(digests) > 0 {
		return s.putDigests(id, digests)
	}
	return err
}

func (s *step) putDigests(id watchlist.EntryID, digests []uint64) error {
	if err := registry.TakenOff.Put(s.tx, watchlist.TakenOff{Entry: id, Digests: digests}); err != nil {
		return err
	}
	return s.queue(s.now+watchlist.KeepTakenOff, registry.DueTakenOff, []byte(id))
}

// loadDigestKey returns the key of the digests, and makes it on first use. The state machine can't draw random bytes, so the key
// comes from the sealed key of the cluster's authority. It is stored, because rotations replace that one.
func (s *step) loadDigestKey() ([]byte, error) {
	key, err := registry.DigestKey.Get(s.tx)
	if err != nil || key != nil {
		return key, err
	}
	setup, err := registry.Cluster.Get(s.tx)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(append([]byte("vigie/taken-off/1"), setup.CAKey...))
	return sum[:], registry.DigestKey.Put(s.tx, sum[:])
}
