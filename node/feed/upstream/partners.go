package upstream

import (
	"context"
	"errors"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// ImportFeed imports a courier's file of a partner's feed; see upstream.Import. A refusal is a *watchlist.FeedError.
func (s *Service) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) (feed.BucketSet, error) {
	wanted, err := ImportWithPhotos(ctx, s.puller.c, origin, actor, file, func(photo []byte) error {
		if _, err := s.Cluster.Blobs.Local(blob.Name(photo)); err == nil {
			return nil
		}
		_, err := s.Cluster.Blobs.Put(ctx, photo)
		return err
	})
	if r, ok := errors.AsType[*feed.Rejection](err); ok {
		return nil, &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return wanted, err
}

// PartnerAges returns the ages of the partners' lists. It reads only memory.
func (s *Service) PartnerAges() (out []watchlist.PartnerAge) {
	for _, r := range s.Cluster.Replica.FSM.Received() {
		if r.Removed == nil {
			age := s.partnerAge(&r)
			if dropped := s.countDropped(&r); dropped > 0 {
				age.Unusable, age.Late = age.Unusable+dropped, true // Every client warns of a late list.
			}
			out = append(out, age)
		}
	}
	return out
}

func (s *Service) partnerAge(r *registry.Received) watchlist.PartnerAge {
	now, known := s.listNow(r)
	return ageAt(r, now, known)
}

// ageAt returns the age of a list at now. If known is false or the list is dated ahead, the age is unknown and the list is late.
func ageAt(r *registry.Received, now int64, known bool) watchlist.PartnerAge {
	a := watchlist.PartnerAge{
		Origin: r.Origin, AgeMillis: clock.UnknownAge.Milliseconds(), Quarantine: r.Quarantine.Reason, Unusable: r.Aside,
	}
	switch {
	case r.VerifiedAt == 0:
	case known && !clock.Contradicts(now, r.VerifiedAt):
		a.AgeMillis, a.Late = max(0, now-r.VerifiedAt), now > r.Due
	default:
		a.Late = true
	}
	return a
}

// PartnerLists describes the lists held of partners, by country. It reads only memory.
func (s *Service) PartnerLists() (out []watchlist.PartnerList) {
	for _, r := range s.Cluster.Replica.FSM.Received() {
		l := watchlist.PartnerList{
			PartnerAge: s.partnerAge(&r), Feed: r.Feed, Entries: r.Entries, Reports: r.Reports, Bytes: r.Bytes,
			VerifiedAt: r.VerifiedAt, HeardAt: r.HeardAt,
			QuarantineDetail: r.Quarantine.Detail, QuarantinedAt: r.Quarantine.At, LastQuarantine: r.LastQuarantine.Reason,
		}
		if r.Aside > 0 {
			l.UnusableReason, l.UnusableRecord = r.AsideLast.Reason, r.AsideLast.Detail
		}
		if dropped := s.countDropped(&r); dropped > 0 {
			l.Unusable, l.UnusableReason, l.UnusableRecord = l.Unusable+dropped, endedByClock, ""
		}
		if rat, err := feed.DecodeRatchet(r.Ratchet); err == nil {
			l.Epoch, l.Size, l.History = rat.Epoch, rat.Size, feed.History(rat.Feed, rat.Epoch, rat.Size, rat.Root)
			if h, ok := rat.HeadCheckpoint(); ok && h.Size > rat.Size {
				l.Behind = h.Size - rat.Size
			}
		}
		if h := r.Heads; h != nil {
			l.WitnessedAt = h.At
			for _, w := range h.With {
				l.SameAs = append(l.SameAs, w.Country)
			}
			if h.Split != nil {
				l.SplitView, l.SplitWith = h.Split.Reason, h.Split.With
			}
		}
		if r.Removed != nil {
			l.Deleting = r.Removed.Left
		}
		out = append(out, l)
	}
	return out
}
