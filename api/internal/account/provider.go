package account

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// providerCookie holds the ticket of a person who is at the provider's page. Unlike the session cookie, it is sent when the
// provider redirects back.
const providerCookie = "vigie_provider"

// StartProviderSession sends a person to the identity provider's page.
func (h *Handler) StartProviderSession(
	ctx context.Context, _ gen.StartProviderSessionRequestObject,
) (gen.StartProviderSessionResponseObject, error) {
	c := request.CallOf(ctx)
	provider := h.readWays().provider
	if provider == nil {
		return nil, request.Fail("provider_off")
	}
	if err := h.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	address, ticket, err := provider.Begin(ctx)
	if err != nil {
		c.Headers["Location"] = "/?provider=" + h.logProviderFault(ctx, err)
		return gen.StartProviderSession303Response{}, nil
	}
	c.Headers["Location"] = address
	c.Cookies = append(c.Cookies, &http.Cookie{
		Name: providerCookie, Value: ticket, Path: "/v1/sessions/provider", MaxAge: int(account.ProviderLife.Seconds()),
		Secure: true, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
	return gen.StartProviderSession303Response{}, nil
}

// logProviderFault logs why a sign-in or sign-out by the provider failed, and returns the problem code. The log names claims, but
// not their values.
func (h *Handler) logProviderFault(ctx context.Context, err error) string {
	code := request.AsError(err).Code
	switch {
	case errors.Is(err, account.ErrProviderDown):
		code = "provider_down"
	case errors.Is(err, account.ErrUnmapped):
		code = "provider_unmapped"
	case errors.Is(err, account.ErrProviderRefused):
		code = "provider_refused"
	}
	h.Logger.WarnContext(ctx, "a sign-in by the identity provider failed", slog.String("trace", request.CallOf(ctx).Trace),
		slog.String("code", code), slog.String("error", request.NeutraliseText(err.Error())))
	return code
}

// FinishProviderSession takes a person back from the provider. Whatever happens, they see the console: a problem is a word in its
// address.
func (h *Handler) FinishProviderSession(
	ctx context.Context, req gen.FinishProviderSessionRequestObject,
) (gen.FinishProviderSessionResponseObject, error) {
	c := request.CallOf(ctx)
	if h.readWays().provider == nil {
		return nil, request.Fail("provider_off")
	}
	if req.Params.State == account.SignedOutState {
		c.Event.Kind = "" // Nobody tries to sign in.
		c.Headers["Location"] = "/"
		return gen.FinishProviderSession303Response{}, nil
	}
	if err := h.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	err := h.signInByProvider(ctx, req.Params)
	if err == nil {
		c.Headers["Location"] = "/?provider=in"
		return gen.FinishProviderSession303Response{}, nil
	}
	code := h.logProviderFault(ctx, err)
	h.Metrics.Logins.WithLabelValues("refused").Inc()
	if err := h.Audit.Record(ctx, c, code); err != nil {
		return nil, err
	}
	c.Headers["Location"] = "/?provider=" + code
	return gen.FinishProviderSession303Response{}, nil
}

func (h *Handler) signInByProvider(ctx context.Context, p client.FinishProviderSessionParams) error {
	c := request.CallOf(ctx)
	if p.Code == "" || p.Error != "" { // the person gave up, or the provider refused them
		return fmt.Errorf("%w: it says %s: %s", account.ErrProviderRefused, cmp.Or(p.Error, "nothing"), p.ErrorDescription)
	}
	provider := h.readWays().provider
	if provider == nil {
		return request.Fail("provider_off")
	}
	person, err := provider.Identify(ctx, p.VigieProvider, p.State, p.Code)
	if err != nil {
		return err
	}
	told := person.User
	c.Caller.Principal = watchlist.Principal{
		ID: string(told.ID), Name: told.Login, Role: told.Role, Post: told.Post, Authority: told.Authority,
	}
	if now := h.Now(); !h.usedChallenges.First("provider:"+p.State, now.Add(account.ProviderLife), now) {
		return account.ErrProviderRefused
	}
	u, err := h.syncProviderAccount(ctx, &told)
	if err != nil {
		return err
	}
	if !person.HasTwoFactors && h.Node.Sessions.NeedsTwoFactors(u.Role) {
		return fmt.Errorf("claim amr names no two factors, and acr is not in sign_in.provider.two_factor_acr: %w",
			request.Fail("provider_one_factor"))
	}
	signedIn := signedInUser{User: u, provider: true, hasTwoAtProvider: person.HasTwoFactors, providerSignIn: person.SignIn}
	if _, err := h.startSession(ctx, &signedIn); err != nil {
		return err
	}
	h.rememberProviderSignIn(c, person.IDToken)
	return nil
}

// syncProviderAccount creates or updates the account of a person whom the provider vouches for. An account that was disabled here
// stays disabled.
func (h *Handler) syncProviderAccount(ctx context.Context, told *watchlist.User) (watchlist.User, error) {
	if err := h.CatchUp(ctx); err != nil {
		return *told, err
	}
	known, err := h.Node.Accounts.User(told.ID)
	if known.Login != told.Login {
		if err := h.refuseLookAlike(told); err != nil {
			return *told, err
		}
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		r, err := h.Propose(ctx, request.Idempotency{}, command.UserPut{User: *told, Create: true})
		told.Revision = r.Revision
		return *told, err
	} else if err != nil {
		return *told, err
	}
	u, _, err := h.changeUser(ctx, request.Idempotency{}, told.ID, func(u *watchlist.User) error {
		if u.Disabled {
			return request.Fail("invalid_credentials")
		}
		u.Login, u.Role, u.Post, u.Authority, u.ProvedAt = told.Login, told.Role, told.Post, told.Authority, told.ProvedAt
		return nil
	})
	return u, err
}
