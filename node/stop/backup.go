package stop

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// ListEvidence returns the records whose attachments are evidence because of one record, so that a backup must hold them. Only a hit or
// an arrest has any.
func ListEvidence(a *watchlist.Adjudication, now int64) []watchlist.AdjudicationID {
	if !(stop{a}).isHit() || now >= a.AttachmentUntil() {
		return nil
	}
	return append([]watchlist.AdjudicationID{a.ID}, a.Siblings...)
}

// Exporter gives take the attachments of records. lacking says, in words, which may be missing.
type Exporter func(ctx context.Context, ids []watchlist.AdjudicationID, take func(*watchlist.Attachment) error) (lacking []string, _ error)

// NewStoppedExporter returns the Exporter of a stopped node, which changes nothing in dir. others are the other members.
func NewStoppedExporter(dir string, sealer registry.Sealer, others []watchlist.Member) (Exporter, error) {
	store, err := openStore(dir, sealer, func(string) error { return nil })
	s := &Referrals{Store: store, Others: func() []watchlist.Member { return others }}
	s.Reachable = func(watchlist.NodeID) bool { return false }
	return s.Export, err
}

// Export is the Exporter of a running node. It also asks the other members, since a copy may not have arrived.
func (s *Referrals) Export(
	ctx context.Context, ids []watchlist.AdjudicationID, take func(*watchlist.Attachment) error,
) (lacking []string, _ error) {
	isAway := map[watchlist.NodeID]bool{}
	for _, id := range ids {
		var parts []*watchlist.Attachment
		switch own, err := s.Store.get(id); {
		case err == nil:
			parts = append(parts, own)
		case errors.Is(err, errDamaged):
			lacking = append(lacking, "the traveller of the record "+string(id)+", whose file is damaged")
		case !errors.Is(err, watchlist.ErrNotFound):
			return nil, err
		}
		for _, m := range s.Others() {
			if isAway[m.ID] {
				continue
			}
			if part, err := s.fetchInTime(ctx, m.ID, id); err == nil {
				parts = append(parts, part)
			} else if !errors.Is(err, watchlist.ErrNotFound) {
				isAway[m.ID] = true
				lacking = append(lacking, "the travellers of hits that only "+m.Name+" holds: back up while both nodes run")
			}
		}
		if len(parts) == 0 {
			continue
		}
		slices.SortStableFunc(parts, func(a, b *watchlist.Attachment) int { return cmp.Compare(findCorrectedAt(a), findCorrectedAt(b)) })
		for _, part := range parts[1:] {
			addPart(parts[0], part)
		}
		if err := take(parts[0]); err != nil {
			return nil, err
		}
	}
	return lacking, ctx.Err()
}

func (s *Referrals) fetchInTime(ctx context.Context, member watchlist.NodeID, id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
	if !s.Reachable(member) {
		return nil, watchlist.ErrMemberAway
	}
	ctx, cancel := context.WithTimeout(ctx, 4*fetchTimeout)
	defer cancel()
	return s.fetchFile(ctx, member, id)
}

// Restore stores an attachment of a backup. The node erases it by its record's time, like any other.
func (s *Store) Restore(encoded []byte) error {
	a := &watchlist.Attachment{}
	if transport.Decode(encoded, a) != nil || !watchlist.EntryID(a.Record).Valid() {
		return errors.New("the backup holds a malformed traveller")
	}
	if err := s.put(a); err != nil {
		return err
	}
	return s.markHit(a.Record, true)
}
