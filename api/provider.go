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

// providerCookie holds the ticket of a person who is at the provider's page. It comes along
// when the provider sends them back, which the session's own cookie would not.
const providerCookie = "vigie_provider"

// StartProviderSession sends a person to the identity provider's page.
func (s *service) StartProviderSession(ctx context.Context, _ gen.StartProviderSessionRequestObject) (gen.StartProviderSessionResponseObject, error) {
	c := callOf(ctx)
	if s.provider == nil {
		return nil, fail("provider_off")
	}
	if err := s.mayTry(ctx, ""); err != nil {
		return nil, err
	}
	address, ticket, err := s.provider.Begin(ctx)
	if err != nil {
		c.headers["Location"] = "/?provider=" + s.providerFault(ctx, err)
		return gen.StartProviderSession303Response{}, nil
	}
	c.headers["Location"] = address
	c.headers["Set-Cookie"] = (&http.Cookie{
		Name: providerCookie, Value: ticket, Path: "/v1/sessions/provider", MaxAge: int(auth.ProviderLife.Seconds()),
		Secure: true, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	}).String()
	return gen.StartProviderSession303Response{}, nil
}

// providerFault gives the code of what went wrong with the provider, and notes the cause:
// claims are named in it, not their values.
func (s *service) providerFault(ctx context.Context, err error) string {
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
		slog.String("code", code), slog.String("error", neutralise(err.Error())))
	return code
}

// FinishProviderSession takes a person back from the provider. Whatever happens, they see the
// console: a problem is a word in its address.
func (s *service) FinishProviderSession(ctx context.Context, req gen.FinishProviderSessionRequestObject) (gen.FinishProviderSessionResponseObject, error) {
	c := callOf(ctx)
	if s.provider == nil {
		return nil, fail("provider_off")
	}
	if err := s.mayTry(ctx, ""); err != nil {
		return nil, err
	}
	err := s.enterByProvider(ctx, req.Params)
	if err == nil {
		c.headers["Location"] = "/?provider=in"
		return gen.FinishProviderSession303Response{}, nil
	}
	code := s.providerFault(ctx, err)
	s.metrics.logins.WithLabelValues("refused").Inc()
	if err := s.record(ctx, c, code); err != nil {
		return nil, err
	}
	c.headers["Location"] = "/?provider=" + code
	return gen.FinishProviderSession303Response{}, nil
}

func (s *service) enterByProvider(ctx context.Context, p gen.FinishProviderSessionParams) error {
	c := callOf(ctx)
	if p.Code == "" || p.Error != "" { // the person gave up, or the provider refused them
		return fmt.Errorf("%w: it says %s: %s", auth.ErrProviderRefused, cmp.Or(p.Error, "nothing"), p.ErrorDescription)
	}
	told, err := s.provider.Finish(ctx, p.VigieProvider, p.State, p.Code)
	if err != nil {
		return err
	}
	c.who.Principal = watchlist.Principal{ID: string(told.ID), Name: told.Login, Role: told.Role, Post: told.Post, Authority: told.Authority}
	if now := s.opt.Now(); !s.answered.First("provider:"+p.State, now.Add(auth.ProviderLife), now) {
		return auth.ErrProviderRefused
	}
	u, err := s.adoptPerson(ctx, &told)
	if err != nil {
		return err
	}
	_, err = s.begin(ctx, &newcomer{User: u, provider: true})
	return err
}

// adoptPerson makes the account of a person whom the provider vouches for, or brings it up to
// what the provider says of them now. One that was closed here stays closed.
func (s *service) adoptPerson(ctx context.Context, told *watchlist.User) (watchlist.User, error) {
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
		r, err := s.propose(ctx, idempotent{}, command.UserPut{User: *told, Create: true})
		told.Revision = r.Revision
		return *told, err
	} else if err != nil {
		return *told, err
	}
	u, _, err := s.changeUser(ctx, idempotent{}, told.ID, func(u *watchlist.User) error {
		if u.Disabled {
			return fail("invalid_credentials")
		}
		u.Login, u.Role, u.Post, u.Authority, u.ProvedAt = told.Login, told.Role, told.Post, told.Authority, told.ProvedAt
		return nil
	})
	return u, err
}

// EndProviderSessions ends the sessions of a person whom the provider has signed out, or
// whose account was closed there. One that signs everybody out says so of each person at once,
// and not again: only what is not its word counts as a try.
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
		return nil, fail(s.providerFault(ctx, err))
	}
	c.event.Kind, c.event.Subject = kind, string(id)
	_, err = s.propose(ctx, idempotent{}, command.SessionDrop{User: id})
	return gen.EndProviderSessions204Response{}, err
}
