package feedserve

import (
	"errors"
	"net/http"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxReferralWaits is how many officers of one edge post may wait for a decision at once. Further ones are answered
// without waiting, so that the post keeps connections for its feed.
const maxReferralWaits = maxPerHost / 2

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

// serveReferrals tells an edge post what became of the referrals of one of its own accounts.
func (s *Server) serveReferrals(w http.ResponseWriter, req *http.Request) {
	var q watchlist.ReferralQuery
	g, ok := s.received(w, req, &q, true)
	if !ok {
		return
	}
	q.By = accountAtPost(g.post.Name, q.By)
	q.Stateless = true
	wantsDetails := req.URL.Query().Get("details") == "true"
	if wantsDetails {
		q.EdgePost, q.Open = g.post.Name, req.URL.Query().Get("open") == "true"
	}
	waits := s.held(g.to).referralWaits
	select {
	case waits <- struct{}{}:
		defer func() { <-waits }()
	default:
		q.Wait = 0
	}
	list, current, err := s.cfg.Referrals(req.Context(), q)
	if err == nil && !current {
		err = errUnfinished
	}
	if !wantsDetails {
		for i := range list {
			list[i].Details = watchlist.ReferralDetails{}
		}
	}
	var b []byte
	if err == nil {
		b, err = command.Marshal(append([]watchlist.Referral{}, list...))
	}
	if err != nil {
		s.refuse(w, g.to, err)
		return
	}
	_, _ = w.Write(b) // A failed write means that the post has gone.
}
