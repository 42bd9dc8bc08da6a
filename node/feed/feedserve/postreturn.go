package feedserve

import (
	"errors"
	"net/http"

	"vigie/watchlist/command"
)

// ReturnsParameter is the query by which an edge post says that it can return its copies to a restored home. A home of 1.5.0 needs it.
const ReturnsParameter = "returns=1"

// The answers of a home that an edge post acts on.
var (
	// ErrReturnDue means that the home has gone back in time, and waits for the post's copies.
	ErrReturnDue = errors.New("the home waits for this post's copies")
	// ErrRefused means that the home will not take this request, however often it is sent.
	ErrRefused = errors.New("the home refuses the request")
)

// refuseUntilReturned answers a post that must first return its copies, and reports whether it did. The home's records and notes would
// replace those copies, and the post's findings rest on them.
func (s *Server) refuseUntilReturned(w http.ResponseWriter, g guest) bool {
	if g.post.RemovedAt > 0 {
		return false
	}
	f, err := s.head(g.to)
	if err != nil || f.OwesSince == 0 {
		return false
	}
	s.refuse(w, g.to, errReturnDue)
	return true
}

// serveReturn takes one part of what an edge post returns.
func (s *Server) serveReturn(w http.ResponseWriter, req *http.Request) {
	var part command.PostReturn
	g, ok := s.received(w, req, &part, true)
	if !ok {
		return
	}
	s.toPost(w, req, func() ([]byte, error) {
		if f, err := s.head(g.to); err != nil || f.OwesSince == 0 {
			return nil, err
		}
		if s.held(g.to).told.Wait(req.Context()) != nil {
			return nil, errUnfinished
		}
		part.Feed = g.post.Feed
		return nil, s.takeBack(req.Context(), g.to, part)
	})
}
