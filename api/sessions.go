package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The limits on sign-in: per login and address, and per address alone, which is
// wider since a post shares one. That per login alone is in guesses.go.
const (
	loginBurst = 5
	loginEvery = 12 * time.Second
	loginKeys  = 10000
	addrBurst  = 40
	addrEvery  = 2 * time.Second
	// hashTimeout bounds the wait for a slot to check a password.
	hashTimeout = 3 * time.Second
)

// CreateSession signs a person in.
func (s *service) CreateSession(ctx context.Context, req gen.CreateSessionRequestObject) (gen.CreateSessionResponseObject, error) {
	login, err := parseLogin(req.Body.Login)
	if err != nil {
		return nil, err
	}
	if err := s.countAttempt(ctx, login); err != nil {
		return nil, err
	}
	u, err := s.checkLogin(ctx, login, req.Body.Password)
	if err == nil {
		err = s.checkSecondFactor(ctx, u, &req.Body.Passkey)
	}
	if err != nil {
		s.metrics.logins.WithLabelValues("refused").Inc()
		return nil, err
	}
	from := login + "\n" + callOf(ctx).ip
	s.loginLimit.Reset(from)
	s.signInPlaces.add(from, s.opt.Now())
	out, err := s.startSession(ctx, u)
	return gen.CreateSession201JSONResponse(out), err
}

// countAttempt counts an attempt to sign in, and refuses it beyond the limits per address, per login and address, and per login.
// login is "" if the attempt has none.
func (s *service) countAttempt(ctx context.Context, login string) error {
	c, now := callOf(ctx), s.opt.Now()
	if !s.hasList() {
		c.event.Kind = "" // as in guard
		return fail("not_ready")
	}
	from := login + "\n" + c.ip
	for _, l := range []struct {
		limit *auth.Limiter
		key   string
		none  bool
	}{{s.addrLimit, c.ip, false}, {s.loginLimit, from, login == ""}, {s.guessLimit, login, login == "" || s.signInPlaces.has(from, now)}} {
		if l.none {
			continue
		}
		if ok, wait := l.limit.Allow(l.key, now); !ok {
			c.event.Kind = "" // an event each would let a stranger fill the log
			s.metrics.logins.WithLabelValues("limited").Inc()
			return &apiError{code: "too_many_attempts", retry: wait}
		}
	}
	return nil
}

// checkLogin finds the account of a login and checks its password. The error does not reveal whether the login is unknown, the
// password wrong or the account disabled.
func (s *service) checkLogin(ctx context.Context, login, password string) (*signedInUser, error) {
	u, err := s.checkPassword(ctx, login, password)
	if hasCode(err, "invalid_credentials") && s.deps.Consistency.Stamp().Connected && s.catchUp(ctx) == nil {
		// The account may have been made, or its password changed, at another node a moment ago.
		if now, rerr := s.deps.Accounts.UserByLogin(login); rerr == nil && now.PasswordHash != u.PasswordHash {
			u, err = s.checkPassword(ctx, login, password)
		}
	}
	if err != nil {
		return nil, err
	}
	now, offline, err := s.recheckAccount(ctx, &u)
	return &signedInUser{User: now, password: true, offline: offline}, err
}

// checkPassword checks a password against this node's copy of the account. It returns the account also if the password is wrong.
func (s *service) checkPassword(ctx context.Context, login, password string) (watchlist.User, error) {
	u, err := s.deps.Accounts.UserByLogin(login)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return u, err
	}
	if err == nil {
		callOf(ctx).caller.Principal = watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post}
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	err = s.hasher.Verify(hctx, u.PasswordHash, password)
	if errors.Is(err, auth.ErrPassword) {
		err = fail("invalid_credentials")
	}
	return u, err
}

// checkSecondFactor demands a passkey beside the password if the account's role needs both. An account without a passkey gets in,
// to add one.
func (s *service) checkSecondFactor(ctx context.Context, u *signedInUser, proof *gen.PasskeyProof) error {
	if !s.needsTwoFactors(u.Role) {
		return nil
	}
	if proof.Ticket == "" {
		list, err := s.deps.Passkeys.Passkeys(u.ID)
		if err == nil && len(list) > 0 {
			err = fail("passkey_required")
		}
		return err
	}
	in, err := decodeProof(proof)
	if err != nil {
		return err
	}
	if in.User() != u.ID {
		return fail("invalid_credentials")
	}
	got, err := s.checkPasskey(ctx, &in)
	u.passkey = &got
	return err
}

// recheckAccount returns the account as the leader has it now, so that a node which lags opens no session after a change of
// password or for a disabled account. offline is true if the node is cut off and may rely on its own copy.
func (s *service) recheckAccount(ctx context.Context, u *watchlist.User) (now watchlist.User, offline bool, err error) {
	if u.Disabled {
		return now, false, fail("invalid_credentials")
	}
	if err := s.catchUp(ctx); hasCode(err, "no_leader") && s.allowsOffline() {
		return *u, true, nil
	} else if err != nil {
		return now, false, err
	}
	now, err = s.deps.Accounts.User(u.ID)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return now, false, err
	}
	if err != nil || now.Disabled || now.PasswordHash != u.PasswordHash {
		return now, false, fail("invalid_credentials")
	}
	return now, false, nil
}

func makeSessionCookie(value string, ends time.Time) *http.Cookie {
	return &http.Cookie{
		Name: sessionCookie, Value: value, Path: "/", Expires: ends,
		Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode,
	}
}

// EndSession signs out.
func (s *service) EndSession(ctx context.Context, _ gen.EndSessionRequestObject) (gen.EndSessionResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	if !s.authenticator.Local.Drop(c.caller.TokenHash) {
		_, err := s.propose(ctx, idempotency{}, command.SessionDrop{TokenHash: c.caller.TokenHash})
		if err != nil && asAPIError(err).code != "not_found" && !s.endLocally(c, err) {
			return nil, err
		}
	}
	gone := makeSessionCookie("", time.Unix(0, 0))
	gone.MaxAge = -1
	c.headers["Set-Cookie"] = gone.String()
	return gen.EndSession204Response{}, nil
}

// GetMe tells who makes the request and how fresh the list is.
func (s *service) GetMe(ctx context.Context, _ gen.GetMeRequestObject) (gen.GetMeResponseObject, error) {
	who := callOf(ctx).caller
	kind := gen.MeKindUser
	if who.Machine {
		kind = gen.MeKindKey
	}
	owes, err := s.needsPasskey(&who)
	if err != nil {
		return nil, err
	}
	perms := mapAll(auth.Granted(who.Principal), cast[string, auth.Permission])
	service, err := s.owner(callOf(ctx))
	if err != nil {
		return nil, err
	}
	age, provider := s.providerSessionAge(&who)
	return gen.GetMe200JSONResponse{
		Country: gen.Country(service.Country),
		Id:      who.ID, Name: who.Name, Kind: kind, Role: gen.Role(who.Role), Post: who.Post, Authority: service.Authority,
		MustChange: who.MustChange, MustEnrol: owes, NodeName: s.deps.Cluster.Status().Node.Name, Permissions: perms, Stamp: stampOut(s.deps.Consistency.Stamp()),
		UsualPurpose: gen.Purpose(s.opt.Purpose), UsualReason: s.opt.Reason, Provider: provider, SessionAgeMs: age.Milliseconds(),
	}, nil
}

// ChangeMyPassword sets one's own password and ends all one's sessions.
func (s *service) ChangeMyPassword(ctx context.Context, req gen.ChangeMyPasswordRequestObject) (gen.ChangeMyPasswordResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	limitKey := c.caller.ID + "\n" + c.ip
	if ok, wait := s.loginLimit.Allow(limitKey, s.opt.Now()); !ok {
		return nil, &apiError{code: "too_many_attempts", retry: wait}
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	u, err := s.deps.Accounts.User(watchlist.UserID(c.caller.ID))
	if err != nil {
		return nil, err
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	if err := s.unlockHasher.Verify(hctx, u.PasswordHash, req.Body.Old); errors.Is(err, auth.ErrPassword) {
		return nil, failField("invalid", "/old", "wrong_password", "the old password is wrong")
	} else if err != nil {
		return nil, err
	}
	if req.Body.New == req.Body.Old {
		return nil, failField("invalid", "/new", "unchanged", "the new password must differ from the old one")
	}
	hash, err := s.hashNewPassword(ctx, req.Body.New, u.Login, "/new")
	if err != nil {
		return nil, err
	}
	s.loginLimit.Reset(limitKey)
	return gen.ChangeMyPassword204Response{}, s.putPassword(ctx, &u, hash)
}

// putPassword stores a new hash in the account as it is now, so that what an administrator changed during the hashing stays.
// checked is the account whose old password was checked.
func (s *service) putPassword(ctx context.Context, checked *watchlist.User, hash string) error {
	_, _, err := s.changeUser(ctx, idempotency{}, checked.ID, func(u *watchlist.User) error {
		switch {
		case u.Disabled:
			return fail("unauthenticated")
		case u.PasswordHash != checked.PasswordHash:
			return failField("invalid", "/old", "wrong_password", "the old password is wrong")
		}
		u.PasswordHash, u.MustChange = hash, false
		return nil
	})
	return err
}

// hashNewPassword checks and hashes a password for a login.
func (s *service) hashNewPassword(ctx context.Context, password, login, pointer string) (string, error) {
	if err := auth.CheckNewPassword(password, login, pointer); err != nil {
		return "", err
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	return s.hasher.Hash(hctx, password)
}
