package feedserve

import (
	"context"
	"net/http"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxOpenIncidents is how many incidents of one edge post may be open at home. Further ones wait at the post.
const maxOpenIncidents = 100

// Incident is one event that an edge post has noticed, or that somebody has reported there.
type Incident struct {
	// ID makes an event that is sent again count once. Events with the same Watch gather in one case, as in watchlist.Case.
	ID    string `cbor:"1,keyasint"`
	Watch string `cbor:"2,keyasint"`
	Title string `cbor:"3,keyasint"`
	Text  string `cbor:"4,keyasint"`
	// At is in Unix milliseconds.
	At int64 `cbor:"5,keyasint"`
}

// serveAccounts records which accounts an edge post has.
func (s *Server) serveAccounts(w http.ResponseWriter, req *http.Request) {
	var accounts []watchlist.PostAccount
	g, ok := s.received(w, req, &accounts, true)
	if !ok {
		return
	}
	if err := s.recordReport(req.Context(), g, command.PostAccountsReport{Feed: g.post.Feed, Accounts: accounts}); err != nil {
		s.refuse(w, g.to, err)
	}
}

// serveIncidents opens the incidents of an edge post here.
func (s *Server) serveIncidents(w http.ResponseWriter, req *http.Request) {
	var incidents []Incident
	g, ok := s.received(w, req, &incidents, true)
	if !ok {
		return
	}
	if err := s.openIncidents(req.Context(), g, incidents); err != nil {
		s.refuse(w, g.to, err)
	}
}

func (s *Server) openIncidents(ctx context.Context, g guest, incidents []Incident) error {
	cases, err := registry.Cases.List(s.cfg.Registry)
	if err != nil {
		return err
	}
	open, isKnown := 0, map[string]bool{}
	for _, c := range cases {
		if c.EdgePost != g.post.Name {
			continue
		}
		if c.ClosedAt == 0 {
			open++
		}
		for _, step := range c.Steps {
			isKnown[step.ID] = true
		}
	}
	for _, in := range incidents {
		if isKnown[in.ID] {
			continue
		}
		if open >= maxOpenIncidents {
			return errUnfinished
		}
		if err := s.recordReport(ctx, g, command.CaseOpen{Case: in.makeCase(g.post.Name)}); err != nil {
			return err
		}
		open++
	}
	return nil
}

// makeCase returns the incident as the home opens it. Its Watch names the post, so it never joins a case of the home or of another post.
func (in Incident) makeCase(post string) watchlist.Case {
	shorten := func(text string) string { return strings.ToValidUTF8(text[:min(len(text), watchlist.MaxShort)], "") }
	kind, account, _ := strings.Cut(in.Watch, ":")
	kind = kind[:min(len(kind), watchlist.MaxShort/2)]
	return watchlist.Case{
		Kind: watchlist.CaseIncident, EdgePost: post, Title: shorten(post + ": " + in.Title), KnownAt: in.At,
		Watch: shorten(kind + ":" + accountAtPost(post, account)),
		Steps: []watchlist.CaseStep{{ID: in.ID, Act: watchlist.CaseNote, Text: in.Text}},
	}
}

// recordReport applies what an edge post reports, at a pace that keeps a post from filling the log.
func (s *Server) recordReport(ctx context.Context, g guest, body command.Body) error {
	if !s.held(g.to).told.Allow() {
		return errUnfinished
	}
	r, err := s.apply(ctx, g.to, body)
	switch {
	case err != nil:
		s.cfg.Logger.Warn("an edge post's report was not taken", "post", g.post.Name, "error", err)
		return errUnfinished
	case r.Code != command.OK:
		return errBadRequest
	}
	return nil
}
