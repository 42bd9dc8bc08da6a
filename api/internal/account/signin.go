package account

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Config is what a Handler is made of. Fields that api.Options also has are described there.
type Config struct {
	*request.Env
	Access  *access.Filter
	Offices *access.Offices
	Budget  *access.Budget
	Audit   *request.Recorder

	PasswordSlots int
}

// Handler serves sign-in, accounts and API keys.
type Handler struct {
	Config
	hasher *account.Hasher
	// unlockHasher checks the passwords of people who are signed in, so that a flood of sign-ins can't keep a screen locked.
	unlockHasher *account.Hasher
	// forgedLimit bounds the forged notices of an identity provider. See countAttempt for the others.
	loginLimit, addrLimit, guessLimit, forgedLimit *account.Limiter

	signInPlaces   knownPlaces
	usedChallenges account.Once
	changing       *semaphore.Weighted // held while an account is changed
	ways           atomic.Pointer[ways]
}

// New returns a handler.
func New(c Config) (h *Handler, err error) {
	h = &Handler{
		Config: c, changing: semaphore.NewWeighted(1), forgedLimit: request.NewFailureLimiter(),
		loginLimit: account.NewLimiter(LoginEvery, LoginBurst, loginKeys),
		addrLimit:  account.NewLimiter(addrEvery, AddrBurst, loginKeys),
		guessLimit: account.NewLimiter(GuessEvery, GuessBurst, guessKeys),
	}
	if h.hasher, err = account.NewHasher(account.PasswordCost(), c.PasswordSlots); err != nil {
		return nil, err
	}
	if h.unlockHasher, err = account.NewHasher(account.PasswordCost(), 1); err != nil {
		return nil, err
	}
	return h, nil
}

// GetSignIn returns the ways of signing in that the sign-in page offers.
func (h *Handler) GetSignIn(context.Context, gen.GetSignInRequestObject) (gen.GetSignInResponseObject, error) {
	now := h.readWays()
	out := gen.GetSignIn200JSONResponse{Passkeys: now.passkeys != nil}
	if now.provider != nil {
		out.Provider = now.settings.SignIn.Provider.Name
	}
	return out, nil
}

// signedInUser is an account whose person has just proved their identity.
type signedInUser struct {
	watchlist.User
	// passkey is what they proved it with, beside their password or in its place.
	passkey *account.Proved
	// password was asked for, or the provider has vouched for them.
	password, provider bool
	// hasTwoAtProvider tells that the provider asked for two factors.
	hasTwoAtProvider bool
	// providerSignIn is account.Vouched.SignIn.
	providerSignIn string
	// offline: the session holds at this node alone, which is cut off, or whose cluster has no room for it.
	offline bool
}

// startSession starts a session. At a node that is cut off, the session is valid at that node only.
func (h *Handler) startSession(ctx context.Context, u *signedInUser) (client.Session, error) {
	c := request.CallOf(ctx)
	if h.Node.Cluster.IsExpelled() {
		return client.Session{}, request.Fail("machine_expelled")
	}
	if u.Unconfirmed {
		return client.Session{}, &request.Error{Code: "access_unconfirmed", Advice: wire.AdviceOut(texts.Get("access.access_unconfirmed"))}
	}
	token := account.NewSessionToken()
	now := h.Now()
	ends := now.Add(account.SessionLife)
	session := watchlist.Session{TokenHash: token.Hash(), User: u.ID, CreatedAt: now.UnixMilli(), ExpiresAt: ends.UnixMilli()}
	session.Node, session.ProviderSignIn = h.Node.Cluster.ID(), u.nameProviderSignIn()
	session.Terms = watchlist.SessionTerms{
		IdleLimit: h.Node.Settings().SignIn.Idle.Std().Milliseconds(), ActiveAt: session.CreatedAt,
		IsScreen: c.IsBackground || u.provider, HasOneFactor: !u.hasTwoFactors(),
	}
	c.Event.Changes = append(c.Event.Changes, u.describeMethods()...)
	if !u.offline {
		r, err := h.Propose(ctx, u.makeIdempotency(session), u.makeCommand(session))
		if request.HasCode(err, "revision_conflict") {
			// The account was changed since it was looked at: it may have another password, or be disabled.
			if u.User, u.offline, err = h.recheckAccount(ctx, &u.User); err == nil && !u.offline {
				r, err = h.Propose(ctx, u.makeIdempotency(session).ForPart(1), u.makeCommand(session))
			}
		}
		switch {
		case err == nil && !u.offline:
			token.Index = r.Index
		case err == nil:
		case request.HasCode(err, "no_leader") && h.Node.Sessions.AllowsOffline(u.Role), request.HasCode(err, "disk_full"),
			request.HasCode(err, "upgrade_unfinished"):
			u.offline = true // nothing was written
		case u.passkey != nil && slices.Contains([]string{"exists", "idempotency_mismatch", "not_found"}, request.AsError(err).Code):
			// A copy of the authenticator, an answer that was heard on the way, or a passkey that was just removed.
			c.Event.Changes = append(c.Event.Changes, "refused="+request.AsError(err).Code)
			return client.Session{}, request.Fail("invalid_credentials")
		default:
			return client.Session{}, err
		}
	}
	if u.offline {
		if err := h.startLocalSession(u, session, now); err != nil {
			return client.Session{}, err
		}
		c.Event.Changes = append(c.Event.Changes, "offline")
	}
	cookie := makeSessionCookie(token.String(), ends)
	cookie.MaxAge = int(account.SessionLife.Seconds()) // A browser whose clock is ahead of the node's would drop the cookie by its date.
	c.Cookies = append(c.Cookies, cookie)
	h.Metrics.Logins.WithLabelValues("ok").Inc()
	return client.Session{
		Token: token.String(), ExpiresAt: wire.TimeAt(ends.UnixMilli()), IdleS: session.Terms.IdleLimit / 1000, User: userOut(&u.User),
	}, nil
}

// nameProviderSignIn returns the session's watchlist.Session.ProviderSignIn.
func (u *signedInUser) nameProviderSignIn() string {
	if u.Provider != "" && !u.provider {
		return watchlist.NoProviderSignIn
	}
	return u.providerSignIn
}

// describeMethods lists for the audit event how the person signed in.
func (u *signedInUser) describeMethods() []string {
	var out []string
	if u.password {
		out = append(out, "way=password")
	}
	if u.passkey != nil {
		out = append(out, "way=passkey")
	}
	if u.provider {
		out = append(out, "way=provider")
	}
	return out
}

func (u *signedInUser) makeCommand(s watchlist.Session) command.Body {
	if u.passkey == nil {
		return command.SessionPut{Session: s, Account: u.Revision}
	}
	return command.PasskeyUse{ID: u.passkey.Passkey.ID, Counter: u.passkey.Passkey.Counter, Session: s, Account: u.Revision}
}

// makeIdempotency makes the cluster accept the answer to a challenge only once: the same key with another session is refused.
func (u *signedInUser) makeIdempotency(s watchlist.Session) request.Idempotency {
	if u.passkey == nil {
		return request.Idempotency{}
	}
	return request.Idempotency{Key: "passkey:" + u.passkey.Challenge, Request: s.TokenHash}
}

// endLocally ends a session at this node after the cluster could not be told, and reports whether it did. The next user of a tablet
// must not have to wait for the link.
func (h *Handler) endLocally(c *request.Call, untold error) bool {
	if !request.IsRetryable(untold) || !h.Node.Sessions.AllowsOffline(c.Caller.Role) && !request.HasCode(untold, "disk_full") {
		return false
	}
	h.Node.Sessions.Handover.KeepLogout(account.PendingLogout{
		Drop: command.SessionDrop{TokenHash: c.Caller.TokenHash}, Actor: c.Caller.ID, Until: c.Caller.ExpiresAt,
	})
	c.Event.Changes = append(c.Event.Changes, "offline")
	return true
}

// startLocalSession starts a session that is valid at this node only.
func (h *Handler) startLocalSession(u *signedInUser, session watchlist.Session, now time.Time) error {
	l := account.LocalSession{Session: session}
	if u.password {
		l.PasswordHash = u.PasswordHash
	}
	if u.passkey != nil {
		if !h.usedChallenges.First(u.passkey.Challenge, now.Add(account.ChallengeLife), now) {
			return request.Fail("invalid_credentials")
		}
		l.Passkey = u.passkey.Passkey
	}
	if !h.Node.Sessions.Authenticator.Local.Put(l, now) {
		return watchlist.ErrOverloaded
	}
	return nil
}

// ConfirmPresence checks the caller's password or passkey against this node's copy of the accounts, so that a screen can be unlocked
// while the link is down.
func (h *Handler) ConfirmPresence(ctx context.Context, req gen.ConfirmPresenceRequestObject) (gen.ConfirmPresenceResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	if req.Body.Passkey.Ticket != "" {
		if err := h.confirmByPasskey(ctx, &req.Body.Passkey); err != nil {
			return nil, err
		}
	} else if _, provider := h.Node.Sessions.ProviderSessionAge(&c.Caller); provider {
		return nil, request.FailDetail("sign_in_again", "This account has no password here. Use a passkey or the identity provider.")
	} else if _, err := h.confirmByPassword(ctx, req.Body.Password); err != nil {
		return nil, err
	}
	h.Node.Sessions.Activity.NoteProof(ctx, &c.Caller)
	return gen.ConfirmPresence204Response{}, nil
}

func (h *Handler) confirmByPasskey(ctx context.Context, proof *client.PasskeyProof) error {
	if h.readWays().passkeys == nil {
		return request.Fail("passkeys_off")
	}
	if err := h.countAttempt(ctx, ""); err != nil {
		return err
	}
	in, err := decodeProof(proof)
	if err != nil {
		return err
	}
	if string(in.User()) != request.CallOf(ctx).Caller.ID {
		return request.Fail("invalid_credentials")
	}
	got, err := h.checkPasskey(ctx, &in)
	if now := h.Now(); err == nil && !h.usedChallenges.First(got.Challenge, now.Add(account.ChallengeLife), now) {
		err = request.Fail("invalid_credentials")
	}
	return err
}

// confirmByPassword checks the caller's password against this node's copy of the accounts. An account from the identity provider
// has no password, so its session must be younger than ProofLife.
func (h *Handler) confirmByPassword(ctx context.Context, password string) (watchlist.User, error) {
	c := request.CallOf(ctx)
	limitKey := c.Caller.ID + "\n" + c.IP
	if ok, wait := h.loginLimit.Allow(limitKey, h.Now()); !ok {
		c.Event.Kind = "" // as with signing in
		return watchlist.User{}, &request.Error{Code: "too_many_attempts", Retry: wait}
	}
	u, err := h.Node.Accounts.User(watchlist.UserID(c.Caller.ID))
	if err != nil {
		return u, err
	}
	if u.Provider != "" {
		if age, _ := h.Node.Sessions.ProviderSessionAge(&c.Caller); age == 0 || age > account.ProofLife {
			return u, request.Fail("sign_in_again")
		}
		return u, nil
	}
	hctx, cancel := context.WithTimeout(ctx, hashTimeout)
	defer cancel()
	if err := h.unlockHasher.Verify(hctx, u.PasswordHash, password); errors.Is(err, account.ErrPassword) {
		return u, request.Fail("invalid_credentials")
	} else if err != nil {
		return u, err
	}
	h.loginLimit.Reset(limitKey)
	return u, nil
}
