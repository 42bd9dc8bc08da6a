package account

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"sync"
	"time"

	"vigie/api/client"
	"vigie/api/console"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The limits on sign-in: per login and address, and per address alone, which is wider since a post shares one. That per login alone
// is in guesses.go.
const (
	LoginBurst = 5
	LoginEvery = 12 * time.Second
	loginKeys  = 10000
	AddrBurst  = 40
	addrEvery  = 2 * time.Second
	// hashTimeout bounds the wait for a slot to check the password of somebody who is signed in.
	hashTimeout = 3 * time.Second
)

// CreateSession signs a person in.
func (h *Handler) CreateSession(ctx context.Context, req gen.CreateSessionRequestObject) (gen.CreateSessionResponseObject, error) {
	login, err := parseLogin(req.Body.Login)
	if err != nil {
		return nil, err
	}
	if err := h.countAttempt(ctx, login); err != nil {
		return nil, err
	}
	u, err := h.checkLogin(ctx, login, req.Body.Password)
	if err == nil {
		err = h.checkSecondFactor(ctx, u, &req.Body.Passkey)
	}
	if err != nil {
		h.Metrics.Logins.WithLabelValues("refused").Inc()
		return nil, err
	}
	from := login + "\n" + request.CallOf(ctx).IP
	h.loginLimit.Reset(from)
	h.signInPlaces.add(from, h.Now())
	out, err := h.startSession(ctx, u)
	return gen.CreateSession201JSONResponse(out), err
}

// countAttempt counts an attempt to sign in, and refuses it beyond the limits per address, per login and address, and per login.
// login is "" if the attempt has none.
func (h *Handler) countAttempt(ctx context.Context, login string) error {
	c, now := request.CallOf(ctx), h.Now()
	if !h.HasList() {
		c.Event.Kind = "" // as in guard
		return request.Fail("not_ready")
	}
	from := login + "\n" + c.IP
	for _, l := range []struct {
		limit *account.Limiter
		key   string
		none  bool
	}{{h.addrLimit, c.IP, false}, {h.loginLimit, from, login == ""}, {h.guessLimit, login, login == "" || h.signInPlaces.has(from, now)}} {
		if l.none {
			continue
		}
		if ok, wait := l.limit.Allow(l.key, now); !ok {
			c.Event.Kind = "" // an event each would let a stranger fill the log
			h.Metrics.Logins.WithLabelValues("limited").Inc()
			return &request.Error{Code: "too_many_attempts", Retry: wait}
		}
	}
	return nil
}

// checkLogin finds the account of a login and checks its password. The error does not reveal whether the login is unknown, the
// password wrong or the account disabled.
func (h *Handler) checkLogin(ctx context.Context, login, password string) (*signedInUser, error) {
	u, err := h.checkPasswordOfNamesakes(ctx, login, password)
	if request.HasCode(err, "invalid_credentials") && h.Node.Consensus.Stamp().Connected && h.CatchUp(ctx) == nil {
		// The account may have been made, or its password changed, at another node a moment ago.
		if now, rerr := h.Node.Accounts.UserByLogin(cmp.Or(u.LoginKey(), login)); rerr == nil && now.PasswordHash != u.PasswordHash {
			u, err = h.checkPassword(ctx, login, password)
		}
	}
	if err != nil {
		return nil, err
	}
	now, offline, err := h.recheckAccount(ctx, &u)
	return &signedInUser{User: now, password: true, offline: offline}, err
}

// checkPassword checks a password against this node's copy of the account. It returns the account also if the password is wrong.
func (h *Handler) checkPassword(ctx context.Context, login, password string) (watchlist.User, error) {
	u, err := h.Node.Accounts.UserByLogin(login)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return u, err
	}
	if err == nil {
		request.CallOf(ctx).Caller.Principal = watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post}
	}
	err = h.Scheduler.Run(ctx, request.SignIns, func() error { return h.hasher.Verify(ctx, u.PasswordHash, password) })
	if errors.Is(err, account.ErrPassword) {
		err = request.Fail("invalid_credentials")
	}
	return u, err
}

// recheckAccount returns the account as the leader has it now, so that a node which lags opens no session after a change of
// password or for a disabled account. offline is true if the node is cut off and may rely on its own copy.
func (h *Handler) recheckAccount(ctx context.Context, u *watchlist.User) (now watchlist.User, offline bool, err error) {
	if u.Disabled {
		return now, false, request.Fail("invalid_credentials")
	}
	if err := h.CatchUp(ctx); request.HasCode(err, "no_leader") && h.Node.Sessions.AllowsOffline(u.Role) {
		return *u, true, nil
	} else if err != nil {
		return now, false, err
	}
	now, err = h.Node.Accounts.User(u.ID)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return now, false, err
	}
	if err != nil || now.Disabled || now.PasswordHash != u.PasswordHash {
		return now, false, request.Fail("invalid_credentials")
	}
	return now, false, nil
}

func makeSessionCookie(value string, ends time.Time) *http.Cookie {
	return &http.Cookie{
		Name: request.SessionCookie, Value: value, Path: "/", Expires: ends,
		Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode,
	}
}

// EndSession signs out.
func (h *Handler) EndSession(ctx context.Context, _ gen.EndSessionRequestObject) (gen.EndSessionResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	if !h.Node.Sessions.Authenticator.Local.Drop(c.Caller.TokenHash) {
		_, err := h.Propose(ctx, request.Idempotency{}, command.SessionDrop{TokenHash: c.Caller.TokenHash})
		if err != nil && request.AsError(err).Code != "not_found" && !h.endLocally(c, err) {
			return nil, err
		}
	}
	gone := makeSessionCookie("", time.Unix(0, 0))
	gone.MaxAge = -1
	c.Cookies = append(c.Cookies, gone)
	h.leadToProviderSignOut(ctx)
	return gen.EndSession204Response{}, nil
}

// GetMe returns the caller's identity and permissions, and the age of the list.
func (h *Handler) GetMe(ctx context.Context, _ gen.GetMeRequestObject) (gen.GetMeResponseObject, error) {
	who := request.CallOf(ctx).Caller
	kind := client.MeKindUser
	if who.Machine {
		kind = client.MeKindKey
	}
	owes, err := h.Node.Sessions.NeedsPasskey(&who)
	if err != nil {
		return nil, err
	}
	perms := wire.Map(account.Granted(who.Principal), wire.Cast[string, account.Permission])
	service := h.Access.Owner(request.CallOf(ctx))
	status := h.Node.Cluster.Status()
	others, err := h.listOtherNodes(&status, request.CallOf(ctx).IP)
	if err != nil {
		return nil, err
	}
	age, provider := h.Node.Sessions.ProviderSessionAge(&who)
	return gen.GetMe200JSONResponse{
		Country: client.Country(service.Country),
		Id:      who.ID, Name: who.Name, Kind: kind, Role: client.Role(who.Role), Post: who.Post, Authority: service.Authority,
		MustChange: who.MustChange, MustEnrol: owes, NodeName: status.Name, OtherNodes: others,
		Permissions: perms, Stamp: wire.StampOut(h.Node.Consensus.Stamp()), KeyExpiry: wire.KeyExpiryOut(who.KeyExpiresAt, h.Now()),
		UsualPurpose: client.Purpose(cmp.Or(h.Node.Config.Node.Purpose, string(watchlist.PurposeBorderCheck))),
		UsualReason:  h.Node.Config.Node.Reason, Provider: provider, SessionAgeMs: age.Milliseconds(),
		Losses: wire.DeskLossesOut(h.Node.Cluster.Losses.List(), who.Role), Console: console.Script(),
	}, nil
}

// ChangeMyPassword sets one's own password and ends all one's sessions.
func (h *Handler) ChangeMyPassword(ctx context.Context, req gen.ChangeMyPasswordRequestObject) (gen.ChangeMyPasswordResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	limitKey := c.Caller.ID + "\n" + c.IP
	if ok, wait := h.loginLimit.Allow(limitKey, h.Now()); !ok {
		return nil, &request.Error{Code: "too_many_attempts", Retry: wait}
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	u, err := h.Node.Accounts.User(watchlist.UserID(c.Caller.ID))
	if err != nil {
		return nil, err
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	if err := h.unlockHasher.Verify(hctx, u.PasswordHash, req.Body.Old); errors.Is(err, account.ErrPassword) {
		return nil, request.FailField("invalid", "/old", "wrong_password", "the old password is wrong")
	} else if err != nil {
		return nil, err
	}
	if req.Body.New == req.Body.Old {
		return nil, request.FailField("invalid", "/new", "unchanged", "the new password must differ from the old one")
	}
	hash, err := h.hashNewPassword(ctx, req.Body.New, u.Login, "/new")
	if err != nil {
		return nil, err
	}
	h.loginLimit.Reset(limitKey)
	return gen.ChangeMyPassword204Response{}, h.putPassword(ctx, &u, hash)
}

// putPassword stores a new hash in the account as it is now, so that what an administrator changed during the hashing stays.
// checked is the account whose old password was checked.
func (h *Handler) putPassword(ctx context.Context, checked *watchlist.User, hash string) error {
	_, _, err := h.changeUser(ctx, request.Idempotency{}, checked.ID, func(u *watchlist.User) error {
		switch {
		case u.Disabled:
			return request.Fail("unauthenticated")
		case u.PasswordHash != checked.PasswordHash:
			return request.FailField("invalid", "/old", "wrong_password", "the old password is wrong")
		}
		u.PasswordHash, u.MustChange = hash, false
		return nil
	})
	return err
}

// hashNewPassword checks and hashes a password for a login.
func (h *Handler) hashNewPassword(ctx context.Context, password, login, pointer string) (string, error) {
	if err := account.CheckNewPassword(password, login, pointer); err != nil {
		return "", err
	}
	var hash string
	err := h.Scheduler.Run(ctx, request.SignIns, func() (err error) {
		hash, err = h.hasher.Hash(ctx, password)
		return err
	})
	return hash, err
}

const (
	// GuessBurst and GuessEvery limit the tries at one account's password from all addresses together, except those from which its
	// owner has signed in. An attacker with many machines gets 164 tries on the first day, and can't lock the owner out.
	GuessBurst, GuessEvery = 20, 10 * time.Minute
	guessKeys              = 100_000
	// PlaceKept is how long after a sign-in an address is taken for the owner's.
	PlaceKept = 30 * 24 * time.Hour
)

// knownPlaces remembers from where people have signed in at this node, since it was started. It is safe for concurrent use.
type knownPlaces struct {
	mu sync.Mutex
	m  map[string]time.Time // guarded by mu
}

// add notes a sign-in. Beyond loginKeys places it forgets the old ones, and then arbitrary ones.
func (p *knownPlaces) add(key string, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.m) >= loginKeys {
		maps.DeleteFunc(p.m, func(_ string, at time.Time) bool { return now.Sub(at) > PlaceKept })
		for k := range p.m {
			if len(p.m) < loginKeys {
				break
			}
			delete(p.m, k)
		}
	}
	if p.m == nil {
		p.m = map[string]time.Time{}
	}
	p.m[key] = now
}

func (p *knownPlaces) has(key string, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	at, ok := p.m[key]
	return ok && now.Sub(at) <= PlaceKept
}
