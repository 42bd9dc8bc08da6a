package request

import (
	"context"
	"errors"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/watchlist"
)

// Guard identifies callers and checks their permissions.
type Guard struct {
	*Env
	// Failures limits the failed credentials per address; see NewFailureLimiter.
	Failures *account.Limiter
	// CheckBudget refuses to browse where that is stopped, for the account or for the machine.
	CheckBudget func(ec echo.Context, c *Call) error
	// MetricsNeedKey closes /metrics to clients on this machine that have no credential.
	MetricsNeedKey bool

	origin http.CrossOriginProtection
}

// SessionCookie is the name of the cookie that holds a session token.
const SessionCookie = "vigie_session"

// DeniedBurst and DeniedEvery limit the failed credentials per address. Beyond them the answer is 429 without an audit event, so
// that an outsider can't fill the audit log.
const (
	DeniedBurst = 20
	DeniedEvery = 3 * time.Second
	deniedKeys  = 10000
)

// NewFailureLimiter returns a limiter of failed credentials per address.
func NewFailureLimiter() *account.Limiter {
	return account.NewLimiter(DeniedEvery, DeniedBurst, deniedKeys)
}

// authorise is the middleware that identifies the caller and checks their permission. The default is to deny.
func (g *Guard) authorise(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		c := CallOf(ec.Request().Context())
		if c.Operation == nil {
			// Outside the contract are only the console's pages and the router's own 404 and 405.
			return next(ec)
		}
		if err := g.checkCaller(ec, c); err != nil {
			e := AsError(err)
			g.Metrics.denied.WithLabelValues(e.Code).Inc()
			return e
		}
		return next(ec)
	}
}

func (g *Guard) checkCaller(ec echo.Context, c *Call) error {
	c.IsBackground = isBackground(ec.Request())
	isLocalScrape := c.Operation.Permission == account.MetricsRead && !g.MetricsNeedKey && isFromLoopback(ec.Request())
	if c.Operation.Permission == account.Public || isLocalScrape {
		return nil
	}
	credential, cookie := readCredential(ec.Request())
	if credential == "" {
		// Nobody tried anything: no event.
		c.Event.Kind = ""
		return Fail("unauthenticated")
	}
	if !g.HasList() {
		// A new node knows nobody yet: that is no failed try, and no reason to shut the client out once it does. Nor is a list that
		// is not here an empty one.
		c.Event.Kind = ""
		return Fail("not_ready")
	}
	// One try is taken at most: before the wait for a session that may not exist, else when the credential has failed.
	tried, ok, wait := false, true, time.Duration(0)
	try := func() bool {
		if !tried {
			tried = true
			ok, wait = g.Failures.Allow(c.IP, g.Now())
		}
		return ok
	}
	who, err := g.Node.Sessions.Authenticator.Authenticate(ec.Request().Context(), credential, g.Now(), try)
	if err == nil {
		err = g.Node.Sessions.Check(&who, c.IsBackground && c.Operation.ServesLockedScreen)
	}
	switch {
	case errors.Is(err, account.ErrUnauthenticated):
		if !try() {
			c.Event.Kind = ""
			return &Error{Code: "too_many_attempts", Retry: wait}
		}
		c.RecordDenial()
		return explainUnauthenticated(err, g.Node.Consensus.Stamp().Clock)
	case errors.Is(err, account.ErrBehind):
		c.Event.Kind = "" // whoever has just signed in is not refused, and asks again
		return &Error{Code: "index_not_reached", Cause: err}
	case err != nil:
		return err
	}
	if !g.Node.Sessions.Handover.SyncSession(ec.Request().Context(), &who) {
		c.RecordDenial()
		return Fail("unauthenticated")
	}
	c.Caller, c.guard, c.credential = who, g, credential
	if end := wire.KeyExpiryOut(who.KeyExpiresAt, g.Now()); end != nil {
		c.Headers["X-Vigie-Key-Expires"] = end.At.Format(time.RFC3339)
	}
	if cookie {
		// A page that is opened by its address is not the console's: it would show the list beside a locked screen.
		typed := ec.Request().Header.Get("Sec-Fetch-Mode") == "navigate"
		if err := g.origin.Check(ec.Request()); err != nil || typed {
			c.RecordDenial()
			return Fail("cross_origin")
		}
	}
	return g.checkRights(ec, c)
}

// checkRights refuses what a known caller may not do, or not now.
func (g *Guard) checkRights(ec echo.Context, c *Call) error {
	who := &c.Caller
	if !account.Allowed(who.Principal, c.Operation.Permission) {
		c.RecordDenial()
		return Fail("forbidden")
	}
	// An import that somebody has begun goes on behind a locked screen, so its writes count.
	isPolling := c.IsBackground && (ec.Request().Method == http.MethodGet || c.Operation.ServesLockedScreen)
	if err := g.admitUse(ec.Request().Context(), c, !isPolling); err != nil {
		c.RecordDenial()
		return err
	}
	if who.MustChange && c.Operation.Permission != account.Own {
		c.RecordDenial()
		return Fail("password_change_required")
	}
	if c.Operation.Permission == account.Own {
		return nil
	}
	if err := g.CheckBudget(ec, c); err != nil {
		return err
	}
	owes, err := g.Node.Sessions.NeedsPasskey(who)
	if err == nil && owes {
		c.RecordDenial()
		err = Fail("passkey_due")
	}
	return err
}

var (
	// importSteps are the operations that a running import sends.
	importSteps = []string{"importEntries", "importReports", "readList", "rememberListSource"}
	// referralSteps are those by which a referral that waited for the link arrives. They need the receipt of an earlier search.
	referralSteps = []string{"giveVerdict", "attachTraveller"}
)

// admitUse notes a permitted request, and whether it shows that somebody is at work. It refuses what a locked screen may not do, and
// what needs a fresh proof of who is there.
func (g *Guard) admitUse(ctx context.Context, c *Call, isActivity bool) error {
	op := c.Operation
	err := g.Node.Sessions.Activity.Admit(ctx, &c.Caller, account.Use{
		IsActivity: isActivity, IsBackground: c.IsBackground, ServesLockedScreen: op.ServesLockedScreen, NeedsProof: op.NeedsProof,
		IsImport: slices.Contains(importSteps, op.ID), IsReferral: slices.Contains(referralSteps, op.ID),
	})
	switch {
	case errors.Is(err, account.ErrScreenLocked):
		return &Error{Code: "screen_locked", Advice: wire.AdviceOut(texts.Get("access.screen_locked"))}
	case errors.Is(err, account.ErrProofRequired):
		return Fail("proof_required")
	}
	return err
}

// isBackground reports whether a screen has sent a request by itself. A browser's event stream can't carry the header.
func isBackground(r *http.Request) bool {
	_, isCookie := readCredential(r)
	return r.Header.Get("X-Vigie-Background") == "1" || isCookie && r.Header.Get("Accept") == MediaEvents
}

// RecheckCaller fails if the caller's session or key has ended since the request came in, or the account's role, post or service has
// changed. A request that waits calls it after it has read what it is about to disclose.
func (c *Call) RecheckCaller(ctx context.Context) error {
	g := c.guard
	who, err := g.Node.Sessions.Authenticator.Authenticate(ctx, c.credential, g.Now(), func() bool { return false })
	switch {
	case errors.Is(err, account.ErrUnauthenticated):
		return Fail("unauthenticated")
	case err != nil:
		return err
	case who.Local && !g.Node.Sessions.Handover.SyncSession(ctx, &who):
		return Fail("unauthenticated")
	case who.Principal != c.Caller.Principal || who.MustChange:
		return FailDetail("forbidden", "Your account was changed while this request waited. Ask again.")
	}
	return nil
}

// explainUnauthenticated tells the holder of an expired key when it ended. The code stays the one that clients know.
func explainUnauthenticated(err error, doubt watchlist.ClockDoubt) *Error {
	out := Fail("unauthenticated")
	if errors.Is(err, account.ErrIdle) {
		out.Detail = "This session has ended, because it was not used for too long. Sign in again; a program should use an API key."
	}
	if errors.Is(err, account.ErrUnconfirmed) {
		out.Detail, out.Advice = "This API key waits for a confirmation.", wire.AdviceOut(texts.Get("access.access_unconfirmed"))
	}
	if errors.Is(err, account.ErrMakerUnproved) {
		out.Detail, out.Advice = "This API key waits for a sign-in of its maker.", wire.AdviceOut(texts.Get("access.maker_unproved"))
	}
	if key, ok := errors.AsType[*account.KeyExpiredError](err); ok {
		out.Detail, out.Advice = "This API key has expired.", wire.KeyExpiryOut(key.At, wire.TimeAt(key.At)).Advice
		// A leap of the cluster's time may end every key, and then nobody can read in the status what has happened.
		if !doubt.IsZero() && doubt.Machine < key.At {
			out.Detail = "This API key has expired by the cluster's time, which is ahead of this node's clock."
			out.Advice = wire.AdviceOut(doubt.Remedy())
		}
	}
	return out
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
	if k, err := r.Cookie(SessionCookie); err == nil && k.Value != "" {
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
