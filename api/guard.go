package api

import (
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/auth"
)

// sessionCookie is the name of the cookie that holds a session token.
const sessionCookie = "vigie_session"

// deniedBurst and deniedEvery bound the failed credentials per address: beyond
// them the answer is 429, without an audit event, so that a stranger can't fill
// the audit log.
const (
	deniedBurst = 20
	deniedEvery = 3 * time.Second
	deniedKeys  = 10000
)

// authorise is the middleware that identifies the caller and checks their permission. The default is to deny.
func (s *Server) authorise(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		c := callOf(ec.Request().Context())
		if c.op == nil {
			// Outside the contract are only the console's pages and the router's
			// own 404 and 405.
			return next(ec)
		}
		if err := s.checkCaller(ec, c); err != nil {
			e := asAPIError(err)
			s.metrics.denied.WithLabelValues(e.code).Inc()
			return e
		}
		return next(ec)
	}
}

func (s *Server) checkCaller(ec echo.Context, c *call) error {
	if c.op.permission == auth.Public || c.op.permission == auth.MetricsRead && isFromLoopback(ec.Request()) {
		return nil
	}
	credential, cookie := readCredential(ec.Request())
	if credential == "" {
		// Nobody tried anything: no event.
		c.event.Kind = ""
		return fail("unauthenticated")
	}
	if !s.hasList() {
		// A new node knows nobody yet: that is no failed try, and no reason to shut the
		// client out once it does. Nor is a list that is not here an empty one.
		c.event.Kind = ""
		return fail("not_ready")
	}
	// One try is taken at most: before the wait for a session that may not exist,
	// else when the credential has failed.
	tried, ok, wait := false, true, time.Duration(0)
	try := func() bool {
		if !tried {
			tried = true
			ok, wait = s.deniedLimit.Allow(c.ip, s.opt.Now())
		}
		return ok
	}
	who, err := s.authenticator.Authenticate(ec.Request().Context(), credential, s.opt.Now(), try)
	switch {
	case errors.Is(err, auth.ErrUnauthenticated):
		if !try() {
			c.event.Kind = ""
			return &apiError{code: "too_many_attempts", retry: wait}
		}
		c.recordDenial()
		return fail("unauthenticated")
	case errors.Is(err, auth.ErrBehind):
		c.event.Kind = "" // whoever has just signed in is not refused, and asks again
		return &apiError{code: "index_not_reached", cause: err}
	case err != nil:
		return err
	}
	s.dropEnded(ec.Request().Context())
	if who.Local && !s.handOver(ec.Request().Context(), who.TokenHash) {
		c.recordDenial()
		return fail("unauthenticated")
	}
	c.caller = who
	if cookie {
		// A page that is opened by its address is not the console's: it would show the
		// list beside a locked screen.
		typed := ec.Request().Header.Get("Sec-Fetch-Mode") == "navigate"
		if err := s.origin.Check(ec.Request()); err != nil || typed {
			c.recordDenial()
			return fail("cross_origin")
		}
	}
	if !auth.Allowed(who.Principal, c.op.permission) {
		c.recordDenial()
		return fail("forbidden")
	}
	if who.MustChange && c.op.permission != auth.Own {
		c.recordDenial()
		return fail("password_change_required")
	}
	if c.op.permission == auth.Own {
		return nil
	}
	if err := s.checkRequest(ec, c); err != nil {
		return err
	}
	owes, err := s.needsPasskey(&who)
	if err == nil && owes {
		c.recordDenial()
		err = fail("passkey_due")
	}
	return err
}

// hasList reports whether the node has a state to answer from. A node never loses that state.
func (s *Server) hasList() bool {
	if !s.listed.Load() && s.deps.Consistency.Stamp().AppliedIndex > 0 {
		s.listed.Store(true)
	}
	return s.listed.Load()
}

// readCredential returns the session token or API key of a request, and whether it came as a cookie. An Authorization header wins
// over a cookie.
func readCredential(r *http.Request) (credential string, cookie bool) {
	if h := r.Header.Get("Authorization"); h != "" {
		scheme, token, _ := strings.Cut(h, " ")
		if !strings.EqualFold(scheme, "Bearer") || strings.TrimSpace(token) == "" {
			return "-", false
		}
		return strings.TrimSpace(token), false
	}
	if k, err := r.Cookie(sessionCookie); err == nil && k.Value != "" {
		return k.Value, true
	}
	return "", false
}

// isFromLoopback reports whether a request comes from this machine and through no proxy.
func isFromLoopback(r *http.Request) bool {
	for _, h := range []string{"Forwarded", "X-Forwarded-For", "X-Real-Ip", "Via"} {
		if r.Header.Get(h) != "" {
			return false
		}
	}
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return ip != nil && ip.IsLoopback()
}
