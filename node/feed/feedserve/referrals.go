package feedserve

import (
	"errors"
	"net/http"

	"vigie/watchlist"
)

// serveAttachment takes over the attachment of a referral that was made at an edge post. One that comes too late counts
// as delivered, so that the post erases it.
func (s *Server) serveAttachment(w http.ResponseWriter, req *http.Request) {
	var in watchlist.Attachment
	g, ok := s.receivedUpTo(w, req, &in, true, 2*watchlist.MaxAttachment) // A correction has photos too.
	if !ok {
		return
	}
	in.By = accountAtPost(g.post.Name, in.By)
	if c := in.Correction; c != nil && watchlist.FindPostAccount(g.post.Accounts, c.By).MayHaveDecided() {
		c.By = accountAtPost(g.post.Name, c.By)
	} else {
		in.Correction = nil
	}
	if in.Correction == nil && in.Traveller.IsZero() {
		return // The post holds only a correction that came from here, or that does not count.
	}
	err := s.cfg.Attach(&in)
	_, isInvalid := errors.AsType[watchlist.ValidationError](err)
	switch {
	case err == nil, errors.Is(err, watchlist.ErrReferralClosed):
	case isInvalid, errors.Is(err, watchlist.ErrNotFound):
		s.refuse(w, g.to, errBadRequest)
	default:
		s.cfg.Logger.Warn("the attachment that an edge post sent was not taken", "post", g.post.Name, "error", err)
		s.refuse(w, g.to, errUnfinished)
	}
}
