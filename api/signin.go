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

// newcomer is an account whose person has just proved to be who they say.
type newcomer struct {
	watchlist.User
	// passkey is what they proved it with, beside their password or in its place.
	passkey *auth.Proved
	// password was asked for, or the provider has vouched for them.
	password, provider bool
	// offline: the session holds at this node alone, which is cut off, or whose cluster has no
	// room for it.
	offline bool
}

// begin starts a session. At a node that is cut off it holds there alone.
func (s *service) begin(ctx context.Context, u *newcomer) (gen.Session, error) {
	c := callOf(ctx)
	token, err := auth.NewSessionToken()
	if err != nil {
		return gen.Session{}, err
	}
	now := s.opt.Now()
	ends := now.Add(s.opt.SessionLife)
	session := watchlist.Session{TokenHash: token.Hash(), User: u.ID, CreatedAt: now.UnixMilli(), ExpiresAt: ends.UnixMilli()}
	c.event.Changes = append(c.event.Changes, u.ways()...)
	if !u.offline {
		r, err := s.propose(ctx, u.once(session), u.command(session))
		if asAPIErrorIs(err, "revision_conflict") {
			// The account was changed since it was looked at: it may have another password, or
			// be disabled.
			if u.User, u.offline, err = s.stillGood(ctx, &u.User); err == nil && !u.offline {
				r, err = s.propose(ctx, u.once(session).part(1), u.command(session))
			}
		}
		switch {
		case err == nil && !u.offline:
			token.Index = r.Index
		case err == nil:
		case asAPIErrorIs(err, "no_leader") && s.offline(), asAPIErrorIs(err, "disk_full"):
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
		if err := s.beginLocal(u, session, now); err != nil {
			return gen.Session{}, err
		}
		c.event.Changes = append(c.event.Changes, "offline")
	}
	c.headers["Set-Cookie"] = cookie(token.String(), ends).String()
	s.metrics.logins.WithLabelValues("ok").Inc()
	return gen.Session{Token: token.String(), ExpiresAt: millis(ends.UnixMilli()), User: userOut(&u.User)}, nil
}

// ways says in the audit event how somebody signed in.
func (u *newcomer) ways() []string {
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

func (u *newcomer) command(s watchlist.Session) command.Body {
	if u.passkey == nil {
		return command.SessionPut{Session: s, Account: u.Revision}
	}
	return command.PasskeyUse{ID: u.passkey.Passkey.ID, Counter: u.passkey.Passkey.Counter, Session: s, Account: u.Revision}
}

// once has the cluster take the answer to a challenge one time only: the same key with
// another session is refused.
func (u *newcomer) once(s watchlist.Session) idempotent {
	if u.passkey == nil {
		return idempotent{}
	}
	return idempotent{key: "passkey:" + u.passkey.Challenge, request: s.TokenHash}
}

// offline tells whether people may sign in although the node is cut off.
func (s *Server) offline() bool {
	limit := s.opt.SignIn.Offline
	return limit > 0 && s.deps.Consistency.Stamp().AgeMillis <= limit.Milliseconds()
}

// endedHere ends a session at this node when the cluster could not be told, and tells whether
// it did: where others may sign in meanwhile, a tablet must not wait for whoever had it before.
func (s *service) endedHere(c *call, untold error) bool {
	if !keepable(untold) || !s.offline() && !asAPIErrorIs(untold, "disk_full") {
		return false
	}
	session, err := s.deps.Accounts.Session(c.who.TokenHash)
	if err != nil || !s.auth.Local.Put(auth.LocalSession{Session: session, Ended: true}, s.opt.Now()) {
		return false
	}
	c.event.Changes = append(c.event.Changes, "offline")
	return true
}

// beginLocal starts a session that holds at this node alone.
func (s *service) beginLocal(u *newcomer, session watchlist.Session, now time.Time) error {
	l := auth.LocalSession{Session: session}
	if u.password {
		l.PasswordHash = u.PasswordHash
	}
	if u.passkey != nil {
		if !s.answered.First(u.passkey.Challenge, now.Add(auth.ChallengeLife), now) {
			return fail("invalid_credentials")
		}
		l.Passkey = u.passkey.Passkey
	}
	if !s.auth.Local.Put(l, now) {
		return watchlist.ErrOverloaded
	}
	return nil
}

// untakenPause is how long the cluster is not told of sessions after it did not take one: each
// try holds up somebody's request.
const untakenPause = 15 * time.Second

// telling begins to tell the cluster of a session, if this is the time for it. The caller
// unlocks adopting when it is true.
func (s *Server) telling() bool {
	if !s.deps.Consistency.Stamp().Connected || !s.adopting.TryLock() {
		return false
	}
	if s.opt.Now().Sub(s.untaken).Abs() < untakenPause {
		s.adopting.Unlock()
		return false
	}
	return true
}

// tellEnded has the cluster drop a session that was ended here while it could not be told: one
// with each request.
func (s *Server) tellEnded(ctx context.Context) {
	l, ok := s.auth.Local.Ended()
	if !ok || !s.telling() {
		return
	}
	defer s.adopting.Unlock()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.opt.ReadPatience)
	defer cancel()
	r, err := s.deps.Writer.Propose(ctx, command.New(string(l.User), command.SessionDrop{TokenHash: l.TokenHash}))
	if err == nil {
		err = s.deps.Consistency.WaitIndex(ctx, r.Index) // until then it would hold here again
	}
	if err != nil {
		s.untaken = s.opt.Now()
		return
	}
	s.auth.Local.Drop(l.TokenHash)
}

// adopt hands a session that this node opened by itself to the cluster, once that can take it
// and if what it rests on still holds. It tells whether the session goes on.
func (s *Server) adopt(ctx context.Context, hash string) bool {
	if !s.telling() {
		return true // not yet
	}
	defer s.adopting.Unlock()
	l, ok := s.auth.Local.Get(hash)
	if !ok {
		_, err := s.deps.Accounts.Session(hash)
		return err == nil // handed over by now, or refused
	}
	later := func() bool {
		s.untaken = s.opt.Now()
		return true // it is tried again with a later request
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.opt.ReadPatience)
	defer cancel()
	if s.deps.Consistency.Linearizable(ctx) != nil {
		return later()
	}
	if _, err := s.deps.Accounts.Session(hash); err == nil {
		s.auth.Local.Drop(hash) // an earlier try came further than its answer
		return true
	}
	u, err := s.deps.Accounts.User(l.User)
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && (u.Disabled || l.PasswordHash != "" && l.PasswordHash != u.PasswordHash) {
		s.auth.Local.Drop(hash)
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
	s.auth.Local.Drop(hash)
	return r.Code == command.OK
}

// needsBoth tells whether an account signs in with its password and a passkey.
func (s *Server) needsBoth(role watchlist.Role) bool {
	return s.passkeys != nil && slices.Contains(s.opt.SignIn.Both, role)
}

// owesPasskey tells whether an account must add a passkey before anything else.
func (s *Server) owesPasskey(who *auth.Identity) (bool, error) {
	if who.Machine || !s.needsBoth(who.Role) {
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
