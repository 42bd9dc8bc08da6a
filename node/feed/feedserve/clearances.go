package feedserve

import (
	"net/http"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// PostClearance is a clearance, or its revocation, by an account of an edge post. The other fields are those of command.Envelope.
type PostClearance struct {
	Clearance watchlist.Clearance `cbor:"1,keyasint"`
	Actor     string              `cbor:"2,keyasint"`
	IdemKey   string              `cbor:"3,keyasint,omitempty"`
	IdemHash  []byte              `cbor:"4,keyasint,omitempty"`
}

// serveClearance applies an edge post's clearance. The state machine checks that the account is appointed and the record is the post's.
func (s *Server) serveClearance(w http.ResponseWriter, req *http.Request) {
	var in PostClearance
	g, ok := s.received(w, req, &in, true)
	if !ok {
		return
	}
	s.toPost(w, req, func() ([]byte, error) {
		if !s.held(g.to).told.Allow() {
			return nil, errUnfinished
		}
		e := command.New(accountAtPost(g.post.Name, in.Actor), command.Clear{Clearance: in.Clearance})
		e.IdemKey, e.IdemHash = in.IdemKey, in.IdemHash
		r, err := s.cfg.Propose(req.Context(), e)
		if err != nil {
			s.cfg.Logger.Warn("an edge post's clearance was not taken", "post", g.post.Name, "error", err)
			return nil, errUnfinished
		}
		return r.Encode()
	})
}
