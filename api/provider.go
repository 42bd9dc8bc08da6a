package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// providerCookie holds the ticket of a person who is at the provider's page. Unlike the session cookie, it is sent when the
// provider redirects back.
const providerCookie = "vigie_provider"

// StartProviderSession sends a person to the identity provider's page.
func (s *service) StartProviderSession(ctx context.Context, _ gen.StartProviderSessionRequestObject) (gen.StartProviderSessionResponseObject, error) {
	c := callOf(ctx)
	if s.provider == nil {
		return nil, fail("provider_off")
	}
	if err := s.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	address, ticket, err := s.provider.Begin(ctx)
	if err != nil {
		c.headers["Location"] = "/?provider=" + s.logProviderFault(ctx, err)
		return gen.StartProviderSession303Response{}, nil
	}
	c.headers["Location"] = address
	c.headers["Set-Cookie"] = (&http.Cookie{
		Name: providerCookie, Value: ticket, Path: "/v1/sessions/provider", MaxAge: int(auth.ProviderLife.Seconds()),
		Secure: true, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	}).String()
	return gen.StartProviderSession303Response{}, nil
}

// logProviderFault logs why a sign-in by the provider failed, and returns the problem code. The log names claims, but not their
// values.
func (s *service) logProviderFault(ctx context.Context, err error) string {
	code := asAPIError(err).code
	switch {
	case errors.Is(err, auth.ErrProviderDown):
		code = "provider_down"
	case errors.Is(err, auth.ErrUnmapped):
		code = "provider_unmapped"
	case errors.Is(err, auth.ErrProviderRefused):
		code = "provider_refused"
	}
	s.opt.Logger.WarnContext(ctx, "a sign-in by the identity provider failed", slog.String("trace", callOf(ctx).trace),
		slog.String("code", code), slog.String("error", neutraliseText(err.Error())))
	return code
}

// FinishProviderSession takes a person back from the provider. Whatever happens, they see the
// console: a problem is a word in its address.
func (s *service) FinishProviderSession(ctx context.Context, req gen.FinishProviderSessionRequestObject) (gen.FinishProviderSessionResponseObject, error) {
	c := callOf(ctx)
	if s.provider == nil {
		return nil, fail("provider_off")
	}
	if err := s.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	err := s.signInByProvider(ctx, req.Params)
	if err == nil {
		c.headers["Location"] = "/?provider=in"
		return gen.FinishProviderSession303Response{}, nil
	}
	code := s.logProviderFault(ctx, err)
	s.metrics.logins.WithLabelValues("refused").Inc()
	if err := s.record(ctx, c, code); err != nil {
		return nil, err
	}
	c.headers["Location"] = "/?provider=" + code
	return gen.FinishProviderSession303Response{}, nil
}

func (s *service) signInByProvider(ctx context.Context, p gen.FinishProviderSessionParams) error {
	c := callOf(ctx)
	if p.Code == "" || p.Error != "" { // the person gave up, or the provider refused them
		return fmt.Errorf("%w: it says %s: %s", auth.ErrProviderRefused, cmp.Or(p.Error, "nothing"), p.ErrorDescription)
	}
	told, err := s.provider.Finish(ctx, p.VigieProvider, p.State, p.Code)
	if err != nil {
		return err
	}
	c.caller.Principal = watchlist.Principal{ID: string(told.ID), Name: told.Login, Role: told.Role, Post: told.Post, Authority: told.Authority}
	if now := s.opt.Now(); !s.usedChallenges.First("provider:"+p.State, now.Add(auth.ProviderLife), now) {
		return auth.ErrProviderRefused
	}
	u, err := s.syncProviderAccount(ctx, &told)
	if err != nil {
		return err
	}
	_, err = s.startSession(ctx, &signedInUser{User: u, provider: true})
	return err
}

// syncProviderAccount creates or updates the account of a person whom the provider vouches for. An account that was disabled here
// stays disabled.
func (s *service) syncProviderAccount(ctx context.Context, told *watchlist.User) (watchlist.User, error) {
	if err := s.catchUp(ctx); err != nil {
		return *told, err
	}
	known, err := s.deps.Accounts.User(told.ID)
	if known.Login != told.Login {
		if err := s.refuseLookAlike(told); err != nil {
			return *told, err
		}
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		r, err := s.propose(ctx, idempotency{}, command.UserPut{User: *told, Create: true})
		told.Revision = r.Revision
		return *told, err
	} else if err != nil {
		return *told, err
	}
	u, _, err := s.changeUser(ctx, idempotency{}, told.ID, func(u *watchlist.User) error {
		if u.Disabled {
			return fail("invalid_credentials")
		}
		u.Login, u.Role, u.Post, u.Authority, u.ProvedAt = told.Login, told.Role, told.Post, told.Authority, told.ProvedAt
		return nil
	})
	return u, err
}

// EndProviderSessions ends the sessions of a person whom the provider has signed out or closed. A provider may send many such
// notices at once and never again, so only forged ones count against the limit.
func (s *service) EndProviderSessions(ctx context.Context, req gen.EndProviderSessionsRequestObject) (gen.EndProviderSessionsResponseObject, error) {
	c := callOf(ctx)
	if s.provider == nil {
		return nil, fail("provider_off")
	}
	kind := c.event.Kind
	c.event.Kind = "" // anybody may try
	if !s.hasList() {
		return nil, fail("not_ready")
	}
	if s.forgedLimit.Spent(c.ip, s.opt.Now()) {
		return nil, &apiError{code: "too_many_attempts", retry: deniedEvery}
	}
	id, err := s.provider.Ended(ctx, req.Body.LogoutToken)
	if err != nil {
		s.forgedLimit.Allow(c.ip, s.opt.Now())
		return nil, fail(s.logProviderFault(ctx, err))
	}
	c.event.Kind, c.event.Subject = kind, string(id)
	_, err = s.propose(ctx, idempotency{}, command.SessionDrop{User: id})
	return gen.EndProviderSessions204Response{}, err
}
