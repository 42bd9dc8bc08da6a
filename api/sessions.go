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
	// hashPatience bounds the wait for a slot to check a password.
	hashPatience = 3 * time.Second
)

// CreateSession signs a person in.
func (s *service) CreateSession(ctx context.Context, req gen.CreateSessionRequestObject) (gen.CreateSessionResponseObject, error) {
	login, err := parseLogin(req.Body.Login)
	if err != nil {
		return nil, err
	}
	if err := s.mayTry(ctx, login); err != nil {
		return nil, err
	}
	u, err := s.checkLogin(ctx, login, req.Body.Password)
	if err == nil {
		err = s.secondFactor(ctx, u, &req.Body.Passkey)
	}
	if err != nil {
		s.metrics.logins.WithLabelValues("refused").Inc()
		return nil, err
	}
	from := login + "\n" + callOf(ctx).ip
	s.loginLimit.Reset(from)
	s.places.add(from, s.opt.Now())
	out, err := s.begin(ctx, u)
	return gen.CreateSession201JSONResponse(out), err
}

// mayTry counts an attempt to sign in, by address and, where it is by a login ("" for none),
// by login and address, and by login.
func (s *service) mayTry(ctx context.Context, login string) error {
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
	}{{s.addrLimit, c.ip, false}, {s.loginLimit, from, login == ""}, {s.guessLimit, login, login == "" || s.places.has(from, now)}} {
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

// checkLogin finds the account of a login and checks its password. Whether the
// login is unknown, the password wrong or the account disabled is not told.
func (s *service) checkLogin(ctx context.Context, login, password string) (*newcomer, error) {
	u, err := s.checkPassword(ctx, login, password)
	if asAPIErrorIs(err, "invalid_credentials") && s.deps.Consistency.Stamp().Connected && s.catchUp(ctx) == nil {
		// The account may have been made, or its password changed, at another node a moment ago.
		if now, rerr := s.deps.Accounts.UserByLogin(login); rerr == nil && now.PasswordHash != u.PasswordHash {
			u, err = s.checkPassword(ctx, login, password)
		}
	}
	if err != nil {
		return nil, err
	}
	now, offline, err := s.stillGood(ctx, &u)
	return &newcomer{User: now, password: true, offline: offline}, err
}

// checkPassword checks a password against the account as this node knows it, which it
// gives also when the password is wrong.
func (s *service) checkPassword(ctx context.Context, login, password string) (watchlist.User, error) {
	u, err := s.deps.Accounts.UserByLogin(login)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return u, err
	}
	if err == nil {
		callOf(ctx).who.Principal = watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post}
	}
	hctx, cancel := context.WithTimeout(ctx, hashPatience)
	defer cancel()
	err = s.hasher.Verify(hctx, u.PasswordHash, password)
	if errors.Is(err, auth.ErrPassword) {
		err = fail("invalid_credentials")
	}
	return u, err
}

// secondFactor asks an account for a passkey beside its password where its role needs
// both. One that has none yet gets in to add one.
func (s *service) secondFactor(ctx context.Context, u *newcomer, proof *gen.PasskeyProof) error {
	if !s.needsBoth(u.Role) {
		return nil
	}
	if proof.Ticket == "" {
		list, err := s.deps.Passkeys.Passkeys(u.ID)
		if err == nil && len(list) > 0 {
			err = fail("passkey_required")
		}
		return err
	}
	in, err := proofOf(proof)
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

// stillGood gives the account as the leader has it now. A password that was
// changed elsewhere, or an account that was disabled, opens no session on a node
// that lags behind. At one that is cut off, what it knows may have to do.
func (s *service) stillGood(ctx context.Context, u *watchlist.User) (now watchlist.User, offline bool, err error) {
	if u.Disabled {
		return now, false, fail("invalid_credentials")
	}
	if err := s.catchUp(ctx); asAPIErrorIs(err, "no_leader") && s.offline() {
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

func cookie(value string, ends time.Time) *http.Cookie {
	return &http.Cookie{
		Name: sessionCookie, Value: value, Path: "/", Expires: ends,
		Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode,
	}
}

// EndSession signs out.
func (s *service) EndSession(ctx context.Context, _ gen.EndSessionRequestObject) (gen.EndSessionResponseObject, error) {
	c := callOf(ctx)
	if c.who.Machine {
		return nil, fail("people_only")
	}
	if !s.auth.Local.Drop(c.who.TokenHash) {
		_, err := s.propose(ctx, idempotent{}, command.SessionDrop{TokenHash: c.who.TokenHash})
		if err != nil && asAPIError(err).code != "not_found" && !s.endedHere(c, err) {
			return nil, err
		}
	}
	gone := cookie("", time.Unix(0, 0))
	gone.MaxAge = -1
	c.headers["Set-Cookie"] = gone.String()
	return gen.EndSession204Response{}, nil
}

// GetMe tells who makes the request and how fresh the list is.
func (s *service) GetMe(ctx context.Context, _ gen.GetMeRequestObject) (gen.GetMeResponseObject, error) {
	who := callOf(ctx).who
	kind := gen.MeKindUser
	if who.Machine {
		kind = gen.MeKindKey
	}
	owes, err := s.owesPasskey(&who)
	if err != nil {
		return nil, err
	}
	perms := list(auth.Granted(who.Principal), cast[string, auth.Permission])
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
	if c.who.Machine {
		return nil, fail("people_only")
	}
	limitKey := c.who.ID + "\n" + c.ip
	if ok, wait := s.loginLimit.Allow(limitKey, s.opt.Now()); !ok {
		return nil, &apiError{code: "too_many_attempts", retry: wait}
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	u, err := s.deps.Accounts.User(watchlist.UserID(c.who.ID))
	if err != nil {
		return nil, err
	}
	hctx, cancel := context.WithTimeout(ctx, hashPatience)
	defer cancel()
	if err := s.known.Verify(hctx, u.PasswordHash, req.Body.Old); errors.Is(err, auth.ErrPassword) {
		return nil, failField("invalid", "/old", "wrong_password", "the old password is wrong")
	} else if err != nil {
		return nil, err
	}
	if req.Body.New == req.Body.Old {
		return nil, failField("invalid", "/new", "unchanged", "the new password must differ from the old one")
	}
	hash, err := s.newPassword(ctx, req.Body.New, u.Login, "/new")
	if err != nil {
		return nil, err
	}
	s.loginLimit.Reset(limitKey)
	return gen.ChangeMyPassword204Response{}, s.putPassword(ctx, &u, hash)
}

// putPassword stores the new hash in the account as it is now, not as it was
// before the long hashing: what an administrator did meanwhile stays. checked is
// the account whose old password was checked.
func (s *service) putPassword(ctx context.Context, checked *watchlist.User, hash string) error {
	_, _, err := s.changeUser(ctx, idempotent{}, checked.ID, func(u *watchlist.User) error {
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

// newPassword checks and hashes a password for a login.
func (s *service) newPassword(ctx context.Context, password, login, pointer string) (string, error) {
	if err := auth.CheckNewPassword(password, login, pointer); err != nil {
		return "", err
	}
	hctx, cancel := context.WithTimeout(ctx, hashPatience)
	defer cancel()
	return s.hasher.Hash(hctx, password)
}
