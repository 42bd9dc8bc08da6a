package upstream

import (
	"context"
	"errors"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// partnerSourceOf stands for the partner that owns an entry among the sources of a blob.
func partnerSourceOf(e watchlist.EntryID) watchlist.NodeID {
	return partnerSource + watchlist.NodeID(e)
}

const partnerSource = "partner/"

// Photo returns a photo of an entry from this disk, another member or the partner that owns the entry, and stores it
// here. The error wraps watchlist.ErrNotFound if no reachable source has the photo and shows it to this country.
func (s *Service) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	s.missing.retryNow(id)
	if e.Origin() == s.Country {
		photo, err := s.Cluster.Blobs.Get(ctx, id)
		if errors.Is(err, watchlist.ErrNotFound) {
			s.Cluster.Blobs.Want(id) // a partner or an edge post may have the photo
		}
		return photo, err
	}
	return s.Cluster.Blobs.GetFrom(ctx, id, partnerSourceOf(e))
}

// HeldPhoto returns a photo from this node or a reachable member, without asking outside the cluster. The error wraps
// watchlist.ErrNotFound if none of them has the photo.
func (s *Service) HeldPhoto(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	photo, err := s.Cluster.Blobs.Local(id)
	if err == nil {
		return photo, nil
	}
	for _, m := range s.Cluster.Directory.Others() {
		if !s.Cluster.FindPeer(m.ID).IsReachable {
			continue // a timeout per photo would stall a long list
		}
		if _, _, perr := s.memberPiece(ctx, m.ID, id, 0, ""); perr == nil {
			return s.Cluster.Blobs.Get(ctx, id)
		}
	}
	return nil, err
}

// ownerPiece fetches a piece of a photo from the partner that owns the entry. A follower asks the leader first, which
// has the link to the partners. An edge post asks its home.
func (s *Service) ownerPiece(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID, offset int) ([]byte, int, error) {
	if s.home() != nil {
		return s.homePiece(ctx, id, e, offset)
	}
	var failures []error
	if leader := s.Cluster.Replica.Leader(); leader != "" && leader != s.Cluster.ID() {
		piece, total, err := s.memberPiece(ctx, leader, id, offset, "&entry="+string(e))
		if err == nil {
			return piece, total, nil
		}
		failures = append(failures, err)
	}
	p, err := registry.Partners.Get(s.Cluster.Registry(), e.Origin())
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	b, err := registry.Border.Get(s.Cluster.Registry())
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	piece, total, err := Photo(ctx, p.Card, b, e, id, offset, PullOptions{Logger: s.Log})
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	return piece, total, nil
}

// Fetch tries to bring a photo of a partner's entry to this node, for a member or edge post that asks for it. It does
// nothing for other entries.
func (s *Service) Fetch(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) {
	if !e.Valid() || e.Origin() == s.Country || s.Cluster.Blobs.Has(id) {
		return
	}
	if _, err := s.Photo(ctx, e, id); err != nil {
		s.Log.Debug("a photo of a partner's entry can't be fetched", "error", err)
	}
}

// parsePartnerSource is the inverse of partnerSourceOf. It returns false for any other source.
func parsePartnerSource(peer watchlist.NodeID) (watchlist.EntryID, bool) {
	e, ok := strings.CutPrefix(string(peer), partnerSource)
	return watchlist.EntryID(e), ok
}
