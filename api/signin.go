package api

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// openSignIn sets up what the configured ways of signing in need.
func (s *Server) openSignIn() error {
	in := s.opt.SignIn
	tickets := auth.NewTickets(s.opt.ReceiptKeys)
	if in.Provider != nil {
		s.provider = auth.NewProvider(*in.Provider, tickets, s.opt.Now)
	}
	if in.Domain == "" {
		return nil
	}
	var err error
	s.passkeys, err = auth.NewPasskeys(in.Domain, in.Name, in.Origins, tickets, s.opt.Now)
	return err
}

// GetSignIn tells the sign-in page what to offer.
func (s *service) GetSignIn(context.Context, gen.GetSignInRequestObject) (gen.GetSignInResponseObject, error) {
	out := gen.GetSignIn200JSONResponse{Passkeys: s.passkeys != nil}
	if s.provider != nil {
		out.Provider = s.opt.SignIn.ProviderName
	}
	return out, nil
}

// signedInUser is an account whose person has just proved their identity.
type signedInUser struct {
	watchlist.User
	// passkey is what they proved it with, beside their password or in its place.
	passkey *auth.Proved
	// password was asked for, or the provider has vouched for them.
	password, provider bool
	// offline: the session holds at this node alone, which is cut off, or whose cluster has no
	// room for it.
	offline bool
}

// startSession starts a session. At a node that is cut off, the session is valid at that node only.
func (s *service) startSession(ctx context.Context, u *signedInUser) (gen.Session, error) {
	c := callOf(ctx)
	token, err := auth.NewSessionToken()
	if err != nil {
		return gen.Session{}, err
	}
	now := s.opt.Now()
	ends := now.Add(s.opt.SessionLife)
	session := watchlist.Session{TokenHash: token.Hash(), User: u.ID, CreatedAt: now.UnixMilli(), ExpiresAt: ends.UnixMilli()}
	c.event.Changes = append(c.event.Changes, u.describeMethods()...)
	if !u.offline {
		r, err := s.propose(ctx, u.makeIdempotency(session), u.makeCommand(session))
		if hasCode(err, "revision_conflict") {
			// The account was changed since it was looked at: it may have another password, or
			// be disabled.
			if u.User, u.offline, err = s.recheckAccount(ctx, &u.User); err == nil && !u.offline {
				r, err = s.propose(ctx, u.makeIdempotency(session).forPart(1), u.makeCommand(session))
			}
		}
		switch {
		case err == nil && !u.offline:
			token.Index = r.Index
		case err == nil:
		case hasCode(err, "no_leader") && s.allowsOffline(), hasCode(err, "disk_full"):
			u.offline = true // nothing was written
		case u.passkey != nil && slices.Contains([]string{"exists", "idempotency_mismatch", "not_found"}, asAPIError(err).code):
			// A copy of the authenticator, an answer that was heard on the way, or a passkey
			// that was just removed.
			c.event.Changes = append(c.event.Changes, "refused="+asAPIError(err).code)
			return gen.Session{}, fail("invalid_credentials")
		default:
			return gen.Session{}, err
		}
	}
	if u.offline {
		if err := s.startLocalSession(u, session, now); err != nil {
			return gen.Session{}, err
		}
		c.event.Changes = append(c.event.Changes, "offline")
	}
	c.headers["Set-Cookie"] = makeSessionCookie(token.String(), ends).String()
	s.metrics.logins.WithLabelValues("ok").Inc()
	return gen.Session{Token: token.String(), ExpiresAt: timeAt(ends.UnixMilli()), User: userOut(&u.User)}, nil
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
func (u *signedInUser) makeIdempotency(s watchlist.Session) idempotency {
	if u.passkey == nil {
		return idempotency{}
	}
	return idempotency{key: "passkey:" + u.passkey.Challenge, request: s.TokenHash}
}

// allowsOffline reports whether people may sign in although the node is cut off.
func (s *Server) allowsOffline() bool {
	limit := s.opt.SignIn.Offline
	return limit > 0 && s.deps.Consistency.Stamp().AgeMillis <= limit.Milliseconds()
}

// endLocally ends a session at this node after the cluster could not be told, and reports whether it did. The next user of a tablet
// must not have to wait for the link.
func (s *service) endLocally(c *call, untold error) bool {
	if !isRetryable(untold) || !s.allowsOffline() && !hasCode(untold, "disk_full") {
		return false
	}
	session, err := s.deps.Accounts.Session(c.caller.TokenHash)
	if err != nil || !s.authenticator.Local.Put(auth.LocalSession{Session: session, Ended: true}, s.opt.Now()) {
		return false
	}
	c.event.Changes = append(c.event.Changes, "offline")
	return true
}

// startLocalSession starts a session that is valid at this node only.
func (s *service) startLocalSession(u *signedInUser, session watchlist.Session, now time.Time) error {
	l := auth.LocalSession{Session: session}
	if u.password {
		l.PasswordHash = u.PasswordHash
	}
	if u.passkey != nil {
		if !s.usedChallenges.First(u.passkey.Challenge, now.Add(auth.ChallengeLife), now) {
			return fail("invalid_credentials")
		}
		l.Passkey = u.passkey.Passkey
	}
	if !s.authenticator.Local.Put(l, now) {
		return watchlist.ErrOverloaded
	}
	return nil
}

// handoverPause is how long no session is handed over after the cluster failed to take one, because each try delays somebody's
// request.
const handoverPause = 15 * time.Second

// tryLock takes mu if the cluster can be told of a session now, and reports whether it did.
func (s *Server) tryLock() bool {
	if !s.deps.Consistency.Stamp().Connected || !s.mu.TryLock() {
		return false
	}
	if s.opt.Now().Sub(s.failedAt).Abs() < handoverPause {
		s.mu.Unlock()
		return false
	}
	return true
}

// dropEnded has the cluster drop one session that was ended here while the node was cut off.
func (s *Server) dropEnded(ctx context.Context) {
	l, ok := s.authenticator.Local.Ended()
	if !ok || !s.tryLock() {
		return
	}
	defer s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.opt.ReadPatience)
	defer cancel()
	r, err := s.deps.Writer.Propose(ctx, command.New(string(l.User), command.SessionDrop{TokenHash: l.TokenHash}))
	if err == nil {
		err = s.deps.Consistency.WaitIndex(ctx, r.Index) // until then it would hold here again
	}
	if err != nil {
		s.failedAt = s.opt.Now()
		return
	}
	s.authenticator.Local.Drop(l.TokenHash)
}

// handOver gives the cluster a session that this node opened by itself, if the cluster is reachable and the account and its
// credentials are unchanged. It reports whether the session is still valid.
func (s *Server) handOver(ctx context.Context, hash string) bool {
	if !s.tryLock() {
		return true // not yet
	}
	defer s.mu.Unlock()
	l, ok := s.authenticator.Local.Get(hash)
	if !ok {
		_, err := s.deps.Accounts.Session(hash)
		return err == nil // handed over by now, or refused
	}
	later := func() bool {
		s.failedAt = s.opt.Now()
		return true // it is tried again with a later request
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.opt.ReadPatience)
	defer cancel()
	if s.deps.Consistency.Linearizable(ctx) != nil {
		return later()
	}
	if _, err := s.deps.Accounts.Session(hash); err == nil {
		s.authenticator.Local.Drop(hash) // an earlier try came further than its answer
		return true
	}
	u, err := s.deps.Accounts.User(l.User)
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && (u.Disabled || l.PasswordHash != "" && l.PasswordHash != u.PasswordHash) {
		s.authenticator.Local.Drop(hash)
		return false
	}
	if err != nil {
		return true
	}
	var body command.Body = command.SessionPut{Session: l.Session, Account: u.Revision}
	if l.Passkey.ID != nil {
		body = command.PasskeyUse{ID: l.Passkey.ID, Counter: l.Passkey.Counter, Session: l.Session, Account: u.Revision}
	}
	r, err := s.deps.Writer.Propose(ctx, command.New(string(l.User), body))
	if err != nil || r.Code == command.OK && s.deps.Consistency.WaitIndex(ctx, r.Index) != nil {
		return later()
	}
	s.authenticator.Local.Drop(hash)
	return r.Code == command.OK
}

// needsTwoFactors reports whether a role signs in with a password and a passkey.
func (s *Server) needsTwoFactors(role watchlist.Role) bool {
	return s.passkeys != nil && slices.Contains(s.opt.SignIn.Both, role)
}

// needsPasskey reports whether an account must add a passkey before anything else.
func (s *Server) needsPasskey(who *auth.Identity) (bool, error) {
	if who.Machine || !s.needsTwoFactors(who.Role) {
		return false, nil
	}
	u, err := s.deps.Accounts.User(watchlist.UserID(who.ID))
	if err != nil {
		return false, err
	}
	list, err := s.deps.Passkeys.Passkeys(u.ID)
	if err != nil {
		return false, fmt.Errorf("read the passkeys: %w", err)
	}
	return len(list) == 0 && u.Provider == "", nil
}
