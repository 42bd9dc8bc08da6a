package feedserve

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// attemptsEvery is how often the attempts under one name are recorded, so that a thief cannot fill the disk.
const attemptsEvery = time.Minute

// connection is what the server remembers of a TLS connection.
type connection struct {
	// shown is the Border.TLSCert of the handshake.
	shown []byte
	// wasKnown tells that the other side's key was accepted for an earlier request.
	wasKnown atomic.Bool
}

type connectionKey struct{}

func trackConnection(ctx context.Context, _ net.Conn) context.Context {
	return context.WithValue(ctx, connectionKey{}, &connection{})
}

func connectionOf(ctx context.Context) *connection { return ctx.Value(connectionKey{}).(*connection) }

// readBorder returns the keys that are shown under a TLS server name.
func (s *Server) readBorder(serverName string) (watchlist.Border, error) {
	if serverName == feed.EdgeName {
		return registry.EdgeBorder.Get(s.cfg.Registry)
	}
	return registry.Border.Get(s.cfg.Registry)
}

func (s *Server) showCertificate(h *tls.ClientHelloInfo) (*tls.Certificate, error) {
	b, err := s.readBorder(h.ServerName)
	if err != nil {
		return nil, err
	}
	connectionOf(h.Context()).shown = b.TLSCert
	c, err := Certificate(b)
	return &c, err
}

// verifyConnection ends the handshake of strangers. A retired key may finish it, since only that proves that somebody holds the key.
func (s *Server) verifyConnection(st tls.ConnectionState) error {
	_, err := s.guest(&st)
	if !errors.Is(err, errStranger) || len(st.PeerCertificates) == 0 {
		return err
	}
	if s.findFormerOwner(&st) != "" {
		return nil
	}
	if rekey, err := PrepareRekey(s.cfg.Registry, received.ReadSuccession(st.PeerCertificates[0])); err != nil || rekey != nil {
		return err
	}
	_, err = s.guest(&st) // The keys may have been taken meanwhile.
	return err
}

// findFormerOwner returns the partner that has retired the other side's key, or "".
func (s *Server) findFormerOwner(st *tls.ConnectionState) watchlist.Country {
	partners, _ := registry.Partners.List(s.cfg.Registry) // After an error the other side stays a stranger.
	for _, p := range partners {
		if slices.Contains(p.Keys.Retired, pki.SPKI(st.PeerCertificates[0])) {
			return p.Card.Country
		}
	}
	return ""
}

// guard stands before every path. It takes a partner's new keys, and turns away retired keys and stolen posts.
func (s *Server) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		conn := connectionOf(req.Context())
		if !conn.wasKnown.Load() {
			if err := s.takeNewKeys(req); err != nil {
				s.cfg.Logger.Debug("a partner's new keys could not be taken yet", "error", err)
			}
		}
		g, err := s.guest(req.TLS)
		switch {
		case err != nil, g.isSuccessor && req.URL.Path != "/feed/1/join" && req.URL.Path != "/feed/1/code":
			s.refuseStranger(w, req)
		case g.post != nil && g.post.Stolen:
			s.recordAttempt(req, g.to, "stolen_post")
			s.refuse(w, g.to, errStolen)
		case !s.endOutdated(w, req):
			conn.wasKnown.Store(true)
			s.noteKeysTaken(req, g)
			if !s.refuseOutdated(w, req, g) {
				next.ServeHTTP(w, req)
			}
		}
	})
}

func (s *Server) takeNewKeys(req *http.Request) error {
	rekey, err := PrepareRekey(s.cfg.Registry, received.ReadSuccession(req.TLS.PeerCertificates[0]))
	if err != nil || rekey == nil {
		return err
	}
	r, err := s.apply(req.Context(), Actor, *rekey)
	if err == nil && r.Code == command.OK {
		s.cfg.Logger.Warn("a partner has replaced its keys: the old ones are refused from now on",
			"event", "partner_keys_replaced", "partner", feed.ID(rekey.Keys.Feed).To())
	}
	return err
}

func (s *Server) refuseStranger(w http.ResponseWriter, req *http.Request) {
	w.Header().Set("Connection", "close")
	owner := s.findFormerOwner(req.TLS)
	if owner == "" {
		http.Error(w, "unknown_partner", http.StatusForbidden)
		return
	}
	// The partner's own last request may have crossed the change. A thief has to connect again, and is recorded then.
	if !connectionOf(req.Context()).wasKnown.Load() && s.recordAttempt(req, string(owner), "retired_key") {
		use := command.RetiredKeyUse{Partner: owner, Address: req.RemoteAddr}
		if _, err := s.cfg.Propose(context.WithoutCancel(req.Context()), command.New(Actor, use)); err != nil {
			s.cfg.Logger.Warn("the other nodes were not told of the use of a retired key", "error", err)
		}
	}
	s.refuse(w, string(owner), errRetiredKey)
}

// recordAttempt counts a refused request. It logs and audits it unless it did so lately, and reports whether it did.
func (s *Server) recordAttempt(req *http.Request, to, cause string) (isRecorded bool) {
	s.attempts.Add(1)
	s.held(to).attempts.Do(func() {
		isRecorded = true
		s.cfg.Logger.Error("a request under a stolen or replaced key was refused",
			"event", cause+"_used", "as", to, "address", req.RemoteAddr)
		e := watchlist.AuditEvent{Outcome: cause, Changes: []string{"address=" + req.RemoteAddr}}
		if err := s.audit(context.WithoutCancel(req.Context()), to, e); err != nil {
			s.cfg.Logger.Warn("the refusal could not be audited", "error", err)
		}
	})
	return isRecorded
}

// Attempts counts the requests of stolen posts and under retired keys that this node has refused since it started.
func (s *Server) Attempts() uint64 { return s.attempts.Load() }

func (s *Server) audit(ctx context.Context, to string, e watchlist.AuditEvent) error {
	if s.cfg.Refused == nil {
		return nil
	}
	return s.cfg.Refused(ctx, to, e)
}

// endOutdated ends a connection that was made under keys that this cluster has replaced since, and reports whether it did.
func (s *Server) endOutdated(w http.ResponseWriter, req *http.Request) bool {
	if b, err := s.readBorder(req.TLS.ServerName); err == nil && bytes.Equal(b.TLSCert, connectionOf(req.Context()).shown) {
		return false
	}
	w.Header().Set("Connection", "close")
	w.Header().Set("Retry-After", "1")
	http.Error(w, "busy", http.StatusServiceUnavailable)
	return true
}

// noteKeysTaken notes that a guest has accepted the keys in force, which it does only once it has stored them.
func (s *Server) noteKeysTaken(req *http.Request, g guest) {
	if !g.lacksKeys {
		return
	}
	taken := command.BorderTaken{Partner: watchlist.Country(g.to), TLSCert: connectionOf(req.Context()).shown}
	if g.post != nil {
		taken.Partner, taken.Post = "", g.post.Name
	}
	if _, err := s.apply(req.Context(), Actor, taken); err != nil {
		s.cfg.Logger.Debug("that the new keys were taken is noted with the next request", "error", err)
	}
}
