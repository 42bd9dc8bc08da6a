package api

import (
	"context"
	"errors"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
)

// freshSession is the age up to which a session counts as a password.
const freshSession = 10 * time.Minute

// ConfirmPresence checks the password or a passkey of whoever has the session, by this
// node's own copy of the accounts: a screen can be unlocked while the link is down.
func (s *service) ConfirmPresence(ctx context.Context, req gen.ConfirmPresenceRequestObject) (gen.ConfirmPresenceResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	if req.Body.Passkey.Ticket != "" {
		if err := s.confirmByPasskey(ctx, &req.Body.Passkey); err != nil {
			return nil, err
		}
	} else if _, provider := s.providerSessionAge(&c.caller); provider {
		return nil, &apiError{code: "sign_in_again", detail: "This account has no password here. Use a passkey or the identity provider."}
	} else if _, err := s.confirmByPassword(ctx, req.Body.Password); err != nil {
		return nil, err
	}
	return gen.ConfirmPresence204Response{}, nil
}

func (s *service) confirmByPasskey(ctx context.Context, proof *gen.PasskeyProof) error {
	if s.passkeys == nil {
		return fail("passkeys_off")
	}
	if err := s.countAttempt(ctx, ""); err != nil {
		return err
	}
	in, err := decodeProof(proof)
	if err != nil {
		return err
	}
	if string(in.User()) != callOf(ctx).caller.ID {
		return fail("invalid_credentials")
	}
	got, err := s.checkPasskey(ctx, &in)
	if now := s.opt.Now(); err == nil && !s.usedChallenges.First(got.Challenge, now.Add(auth.ChallengeLife), now) {
		err = fail("invalid_credentials")
	}
	return err
}

// confirmByPassword checks the caller's password against this node's copy of the accounts. An account from the identity provider
// has no password, so its session must be younger than freshSession.
func (s *service) confirmByPassword(ctx context.Context, password string) (watchlist.User, error) {
	c := callOf(ctx)
	limitKey := c.caller.ID + "\n" + c.ip
	if ok, wait := s.loginLimit.Allow(limitKey, s.opt.Now()); !ok {
		c.event.Kind = "" // as with signing in
		return watchlist.User{}, &apiError{code: "too_many_attempts", retry: wait}
	}
	u, err := s.deps.Accounts.User(watchlist.UserID(c.caller.ID))
	if err != nil {
		return u, err
	}
	if u.Provider != "" {
		if age, _ := s.providerSessionAge(&c.caller); age == 0 || age > freshSession {
			return u, fail("sign_in_again")
		}
		return u, nil
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	if err := s.unlockHasher.Verify(hctx, u.PasswordHash, password); errors.Is(err, auth.ErrPassword) {
		return u, fail("invalid_credentials")
	} else if err != nil {
		return u, err
	}
	s.loginLimit.Reset(limitKey)
	return u, nil
}

// providerSessionAge reports whether the caller's account comes from the identity provider, and if so
// how long ago the session began. The age is 0 only if the session is not in the registry.
func (s *service) providerSessionAge(who *auth.Identity) (age time.Duration, provider bool) {
	if u, err := s.deps.Accounts.User(watchlist.UserID(who.ID)); who.Machine || err != nil || u.Provider == "" {
		return 0, false
	}
	if session, err := s.deps.Accounts.Session(who.TokenHash); err == nil {
		age = max(time.Millisecond, s.opt.Now().Sub(time.UnixMilli(session.CreatedAt)))
	}
	return age, true
}
