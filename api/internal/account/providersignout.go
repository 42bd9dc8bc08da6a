package account

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist/command"
)

const (
	// signOutCookie tells that a browser is signed in at the provider, and holds the ID token of that sign-in. It outlasts an idle
	// session, so whoever signs out next at a shared tablet ends that sign-in too.
	signOutCookie = "vigie_sign_out"
	// maxIDToken keeps the headers of an answer within nginx's 4 kB. The cookie holds noIDToken in place of a longer token.
	maxIDToken = 2800
	noIDToken  = "-"
)

func makeSignOutCookie(value string, maxAge int) *http.Cookie {
	return &http.Cookie{
		Name: signOutCookie, Value: value, Path: "/v1/sessions/current", MaxAge: maxAge,
		Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode,
	}
}

// rememberProviderSignIn prepares the browser's sign-out at the provider.
func (h *Handler) rememberProviderSignIn(c *request.Call, idToken string) {
	if len(idToken) > maxIDToken {
		idToken = noIDToken
	}
	c.Cookies = append(c.Cookies, makeSignOutCookie(idToken, int(account.SessionLife.Seconds())))
}

// leadToProviderSignOut tells a browser that is signed in at the provider where to go next.
func (h *Handler) leadToProviderSignOut(ctx context.Context) {
	c := request.CallOf(ctx)
	cookie, err := c.ReadCookie(signOutCookie)
	provider := h.readWays().provider
	if err != nil || provider == nil {
		return
	}
	address, err := provider.SignOutAddress(ctx, strings.TrimPrefix(cookie.Value, noIDToken))
	if err != nil {
		h.logProviderFault(ctx, err)
		c.Headers["X-Vigie-Next"] = "/?provider=still_in"
		return
	}
	if address != "" {
		c.Headers["X-Vigie-Next"] = address
	}
	c.Cookies = append(c.Cookies, makeSignOutCookie("", -1))
}

// EndProviderSessions ends the sessions of a sign-in or a person whom the provider has signed out or closed. A provider may send many
// such notices at once and never again, so only forged ones count against the limit. A node that cannot reach a quorum refuses the
// sessions itself, and tells the cluster later.
func (h *Handler) EndProviderSessions(
	ctx context.Context, req gen.EndProviderSessionsRequestObject,
) (gen.EndProviderSessionsResponseObject, error) {
	c := request.CallOf(ctx)
	provider := h.readWays().provider
	if provider == nil {
		return nil, request.Fail("provider_off")
	}
	kind := c.Event.Kind
	c.Event.Kind = "" // anybody may try
	if !h.HasList() {
		return nil, request.Fail("not_ready")
	}
	if h.forgedLimit.Spent(c.IP, h.Now()) {
		return nil, &request.Error{Code: "too_many_attempts", Retry: request.DeniedEvery}
	}
	logout, err := provider.ReadLogout(ctx, req.Body.LogoutToken)
	if err == nil && logout.User == "" && logout.SignIn == "" {
		err = fmt.Errorf("%w: it names no person", account.ErrProviderRefused)
	}
	if err != nil {
		h.forgedLimit.Allow(c.IP, h.Now())
		if code := h.logProviderFault(ctx, err); code != "provider_refused" {
			return nil, request.Fail(code)
		}
		// Section 2.8 of the standard requires the status 400.
		return nil, request.FailField("invalid_request", "/logout_token", "not_genuine", "no valid logout token: the node's log has the cause")
	}
	if !h.usedChallenges.First("logout\n"+logout.TokenID, logout.Expires, h.Now()) {
		return gen.EndProviderSessions204Response{}, nil // A token that is sent again must not end a later session.
	}
	c.Event.Kind, c.Event.Subject = kind, string(logout.User)
	accepted := account.PendingLogout{
		Drop:  command.SessionDrop{User: logout.User, ProviderSignIn: logout.SignIn},
		Actor: c.Caller.ID, Until: h.Now().Add(account.SessionLife).UnixMilli(),
	}
	h.Node.Sessions.Authenticator.Local.DropLoggedOut(accepted)
	if _, err = h.Propose(ctx, request.Idempotency{}, accepted.Drop); err != nil {
		h.Node.Sessions.Handover.KeepLogout(accepted)
		return nil, err
	}
	return gen.EndProviderSessions204Response{}, nil
}
