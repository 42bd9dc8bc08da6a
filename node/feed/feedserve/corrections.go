package feedserve

import (
	"context"
	"errors"
	"net/http"

	"vigie/watchlist"
)

// HomeCorrection is the home's last correction of an edge post's traveller, if it keeps one, and the login of its author.
type HomeCorrection struct {
	Correction *watchlist.Correction `cbor:"1,keyasint,omitempty"`
	Login      string                `cbor:"2,keyasint,omitempty"`
	// Inherited is the whole attachment. It is sent alone, when a post's new machine asks for it.
	Inherited *watchlist.Attachment `cbor:"3,keyasint,omitempty"`
}

// serveCorrection sends an edge post the correction of one of its own travellers.
func (s *Server) serveCorrection(w http.ResponseWriter, req *http.Request) {
	serveQuery(s, func(ctx context.Context, g guest, id watchlist.AdjudicationID) (HomeCorrection, error) {
		return s.readCorrection(ctx, g.post, id, req.URL.Query().Has("inherited"))
	})(w, req)
}

func (s *Server) readCorrection(
	ctx context.Context, post *watchlist.EdgePost, id watchlist.AdjudicationID, isInherited bool,
) (HomeCorrection, error) {
	if s.cfg.CatchUp != nil && s.cfg.CatchUp(ctx) != nil {
		return HomeCorrection{}, errUnfinished
	}
	record, err := s.cfg.Registry.Adjudication(id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return HomeCorrection{}, err
	}
	now, _ := s.Clock()
	of, _ := watchlist.SplitAccount(record.Encounter.By)
	if of != post.Name || record.CorrectedAt == 0 && !isInherited || now.UnixMilli() >= record.ChangedAt+watchlist.WatchHit {
		return HomeCorrection{}, nil
	}
	a, state, err := s.cfg.Attachment(ctx, &record)
	if err != nil || (a == nil && state != watchlist.AttachmentUnreachable) {
		return HomeCorrection{}, err
	}
	if a != nil && isInherited {
		return HomeCorrection{Inherited: a}, nil
	}
	if a == nil || a.Correction == nil || a.Correction.At < record.CorrectedAt {
		return HomeCorrection{}, errUnfinished // The member that holds it does not answer.
	}
	author, _ := s.cfg.Registry.User(watchlist.UserID(a.Correction.By)) // A deleted account has no login.
	return HomeCorrection{Correction: a.Correction, Login: author.Login}, nil
}
