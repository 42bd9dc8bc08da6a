package feedserve

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/clock"
	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// EdgeLife is how long an invitation of an edge post is good.
const EdgeLife = 7 * 24 * time.Hour

// lateFindings is for how long a post that was removed may hand in what people had decided
// there: its officers were told that it goes to the centre.
const lateFindings = 30 * 24 * time.Hour

// maxLateFindings is about how many of them are recorded.
const maxLateFindings = 1000

// NewEdgeBorder draws the keys that edge posts know a cluster by. A post trusts its own
// country's nodes, so no key lies in a safe: the one that certifies the signer signs once,
// for all epochs, and is forgotten.
func NewEdgeBorder(c watchlist.Country, now time.Time) (watchlist.Border, error) {
	b, err := NewBorder(c, now)
	if err != nil {
		return b, err
	}
	secret, public, err := note.GenerateKey(rand.Reader, string(c)+"/posts")
	if err != nil {
		return b, fmt.Errorf("key for edge posts: %w", err)
	}
	signer, err := note.NewSigner(secret)
	if err != nil {
		return b, fmt.Errorf("key for edge posts: %w", err)
	}
	b.CountryKeys, b.Threshold, b.Serial, b.Epoch = []string{public}, 1, 1, 1
	b.Certificate, err = feed.Certificate{
		Origin: c, Serial: 1, Country: feed.Country{Threshold: 1, Keys: b.CountryKeys},
		Keys: []feed.FeedKey{{Key: b.Signers[0].Verifier, From: 1, To: feed.MaxEpoch, Until: now.AddDate(100, 0, 0).UnixMilli()}},
	}.Sign(signer)
	return b, err
}

// NewInvitation makes the invitation of an edge post, and what records it. b is what edge
// posts know this cluster by; addresses are those that the post reaches. The invitation's key follows from its code.
func NewInvitation(
	own watchlist.Origin, b watchlist.Border, name string, addresses []string, code pki.Code, now time.Time,
) (feed.Invitation, watchlist.EdgePost, error) {
	inv := feed.Invitation{Authority: own.Authority, Addresses: addresses, Key: b.CountryKeys[0], EndsAt: now.Add(EdgeLife).UnixMilli()}
	var err error
	if inv.Feed, err = newFeedID(own.Country, "post", name); err != nil {
		return inv, watchlist.EdgePost{}, err
	}
	shown, err := Card(own.Country, b)
	if err != nil {
		return inv, watchlist.EdgePost{}, err
	}
	if inv.SPKI, err = hex.DecodeString(shown.SPKI); err != nil {
		return inv, watchlist.EdgePost{}, fmt.Errorf("key for edge posts: %w", err)
	}
	inv.Seed = code.Seed()
	_, spki, err := inv.Secret()
	return inv, watchlist.EdgePost{Name: name, Feed: string(inv.Feed), SPKI: spki, EndsAt: inv.EndsAt}, err
}

// received reads what an edge post sends, as deterministic CBOR. joined tells that these are
// findings, else it is about to join.
func (s *Server) received(w http.ResponseWriter, req *http.Request, body any, joined bool) (guest, bool) {
	return s.receivedUpTo(w, req, body, joined, command.MaxEncoded)
}

// receivedUpTo is received for a body of at most limit bytes.
func (s *Server) receivedUpTo(w http.ResponseWriter, req *http.Request, body any, joined bool, limit int64) (guest, bool) {
	b, readErr := io.ReadAll(http.MaxBytesReader(w, req.Body, limit))
	g, err := s.guest(req.TLS) // The post may have been removed while it sent.
	if err != nil || g.post == nil {
		http.Error(w, "unknown_post", http.StatusForbidden)
		return g, false
	}
	_, isFindings := body.(*command.Adjudicate)
	now, _ := s.Clock()
	switch {
	case g.post.Stolen, g.post.RemovedAt > 0 && !(isFindings && now.Sub(time.UnixMilli(g.post.RemovedAt)) < lateFindings):
		s.refuse(w, g.to, explainRemoval(g.post))
	case readErr != nil || command.Unmarshal(b, body) != nil || joined != (g.post.JoinedAt > 0):
		s.refuse(w, g.to, errBadRequest)
	default:
		return g, true
	}
	return g, false
}

// serveCode sends an invited post the file that its code opens.
func (s *Server) serveCode(w http.ResponseWriter, req *http.Request) {
	var name []byte
	g, ok := s.received(w, req, &name, false)
	if !ok {
		return
	}
	code, _ := registry.Tokens.Get(s.cfg.Registry, name) // The post says of an empty file that its code is unknown.
	if _, err := w.Write(code.Sealed); err != nil {
		s.cfg.Logger.Debug("an edge post got no answer", "post", g.post.Name, "error", err)
	}
}

// serveJoin takes the keys of an invited post and begins the feed to it.
func (s *Server) serveJoin(w http.ResponseWriter, req *http.Request) {
	var in feed.JoinRequest
	g, ok := s.received(w, req, &in, false)
	if !ok {
		return
	}
	theirs, _ := strconv.ParseInt(req.URL.Query().Get("clock"), 10, 64)
	if now, _ := s.Clock(); clock.Contradicts(now.UnixMilli(), theirs) {
		s.refuse(w, g.to, errClockAhead)
		return
	}
	keys, err := NewKeys(feed.ID(g.post.Feed), 1, 1, in.Recipient)
	if err != nil {
		s.refuse(w, g.to, errBadRequest)
		return
	}
	s.proposed(w, req, g, command.EdgePostJoin{Name: g.post.Name, Invited: g.post.SPKI, SPKI: in.SPKI, Recipient: in.Recipient, Keys: keys})
}

// serveFindings takes over what people decided at a post, and its discreet alerts.
func (s *Server) serveFindings(w http.ResponseWriter, req *http.Request) {
	var in command.Adjudicate
	g, ok := s.received(w, req, &in, true)
	if !ok || s.refuseUntilReturned(w, g) {
		return
	}
	in.Node, in.Seq = watchlist.NodeID(g.to), 0
	ofPost(g.post, in.Findings)
	if g.post.RemovedAt == 0 {
		s.proposed(w, req, g, in)
	} else if err := s.setAside(w, req, g, in.Findings); err != nil {
		s.refuse(w, g.to, err)
	}
}

// explainRemoval returns what a removed post is told.
func explainRemoval(p *watchlist.EdgePost) error {
	if p.Stolen {
		return errStolen
	}
	return errRemoved
}

// setAside writes the findings of a removed post to the audit log, for a person to judge, and tells the post that they do not count.
// Nobody knows who has that machine now, so they open and change no record.
func (s *Server) setAside(w http.ResponseWriter, req *http.Request, g guest, findings []watchlist.Finding) error {
	if g.post.LateFindings >= maxLateFindings || !s.held(g.to).told.AllowN(time.Now(), len(findings)) {
		return errRemoved
	}
	result, late := command.Result{Code: command.OK}, command.EdgePostLate{Feed: g.post.Feed}
	for _, f := range findings {
		result.Items = append(result.Items, command.Result{Code: command.Expired})
		if len(f.Validate()) > 0 {
			continue
		}
		met := f.Encounter
		e := watchlist.AuditEvent{
			Outcome: "late_finding", Post: g.post.Name, Entries: []watchlist.EntryID{met.Entry},
			Changes: []string{"query=" + string(met.Query), "at=" + time.UnixMilli(met.At).UTC().Format(time.RFC3339)},
		}
		if f.Step != nil {
			e.Changes = append(e.Changes, "verdict="+string(f.Step.Verdict), "by="+f.Step.By)
		}
		if f.Measure != nil {
			e.Changes = append(e.Changes, "measure="+string(f.Measure.Measure), "by="+f.Measure.By)
		}
		if err := s.audit(req.Context(), g.to, e); err != nil {
			return err
		}
		late.Findings++
	}
	if late.Findings > 0 {
		s.cfg.Logger.Warn("a removed post sent findings, which are in this node's audit log alone: see 'vigie cluster post list'",
			"event", "late_findings", "post", g.post.Name, "findings", late.Findings)
		if _, err := s.apply(req.Context(), Actor, late); err != nil {
			s.cfg.Logger.Warn("the late findings could not be counted", "post", g.post.Name, "error", err)
		}
	}
	b, err := result.Encode()
	if err == nil {
		_, _ = w.Write(b) // A failed write means that the post has gone.
	}
	return err
}

// ofPost marks findings as those of an edge post. None of its accounts can pass for one of this cluster. An account counts as the
// second line only if this cluster has appointed it, and its decisions do not count at all if this cluster had disabled it.
// An act is judged by the rights that held at its time, which only the post's clock can tell.
func ofPost(post *watchlist.EdgePost, list []watchlist.Finding) {
	for i := range list {
		f := &list[i]
		f.Encounter.By = accountAtPost(post.Name, f.Encounter.By)
		isAuthorised := true
		if step := f.Step; step != nil {
			account := watchlist.FindPostAccount(post.Accounts, step.By).AsOf(step.At)
			isAuthorised = !account.Disabled && (account.MayHaveDecided() || !step.Role.SecondLine())
			if f.Basis == nil || !account.MayHaveDecided() || !step.Role.SecondLine() {
				step.Role = watchlist.RoleOfficer
			}
			step.By, step.Kept, step.Revision = accountAtPost(post.Name, step.By), true, 0
			step.Late = step.Late || account.Disabled
			step.Void = step.Void && f.Basis != nil
		}
		if m := f.Measure; m != nil {
			// An officer records what was ordered. The state machine notes a conflict if the record does not allow the measure.
			account := watchlist.FindPostAccount(post.Accounts, m.By).AsOf(m.At)
			isAuthorised = account.MayHaveDecided() || (m.ByFirstLine && !account.Disabled)
			m.By = accountAtPost(post.Name, m.By)
		}
		if f.Basis != nil {
			f.Basis.Unauthorised = !isAuthorised
		}
	}
}

// accountAtPost returns the name under which the home knows an account of an edge post.
func accountAtPost(post, account string) string { return post + "/" + account }

// proposed has a command applied and answers with its result.
func (s *Server) proposed(w http.ResponseWriter, req *http.Request, g guest, body command.Body) {
	r, err := s.cfg.Propose(req.Context(), command.New(g.to, body))
	if err != nil {
		s.cfg.Logger.Warn("what an edge post sent was not taken", "post", g.post.Name, "error", err)
		s.refuse(w, g.to, errUnfinished)
		return
	}
	b, err := r.Encode()
	if err == nil {
		_, err = w.Write(b)
	}
	if err != nil {
		s.cfg.Logger.Debug("an edge post got no answer", "post", g.post.Name, "error", err)
	}
}

// serveQuery returns the handler of a request in which a post that has joined sends a Q, and gets an A as CBOR.
func serveQuery[Q, A any](s *Server, respond func(context.Context, guest, Q) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, req *http.Request) {
		var q Q
		g, ok := s.received(w, req, &q, true)
		if !ok {
			return
		}
		s.toPost(w, req, func() ([]byte, error) {
			answer, err := respond(req.Context(), g, q)
			if err != nil {
				return nil, err
			}
			return command.Marshal(answer)
		})
	}
}
