package fsm

import (
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/frozen"
)

func knownRole(r watchlist.Role) bool {
	switch r {
	case watchlist.RoleOfficer, watchlist.RoleSupervisor, watchlist.RoleAdministrator,
		watchlist.RolePartner, watchlist.RoleAuditor, watchlist.RoleNode, watchlist.RoleKeeper:
		return true
	}
	return false
}

// refuseKeeperAtPost refuses a list keeper at an edge post, which has no list of its own.
func (s *step) refuseKeeperAtPost(role watchlist.Role) (command.Result, error) {
	if role != watchlist.RoleKeeper {
		return command.Result{Code: command.OK}, nil
	}
	_, isPost, err := optional(registry.Home.Get(s.tx))
	if isPost {
		return invalid("/role", "not_allowed", "an edge post keeps no list: give this role at its home")
	}
	return command.Result{Code: command.OK}, err
}

func checkUser(u watchlist.User) watchlist.ValidationError {
	var v watchlist.ValidationError
	add := func(pointer, code, detail string) {
		v = append(v, watchlist.FieldError{Pointer: pointer, Code: code, Detail: detail})
	}
	if u.ID == "" || len(u.ID) > watchlist.MaxShort {
		add("/id", "required", "an account has an id of at most 200 bytes")
	}
	if u.Login == "" || len(u.Login) > watchlist.MaxShort || u.Login != frozen.ToLower(u.Login) ||
		strings.IndexFunc(u.Login, notLogin) >= 0 {
		add("/login", "malformed", "a login is lower case, without spaces, of at most 200 bytes")
	}
	if !knownRole(u.Role) {
		add("/role", "unknown_value", "not one of the allowed values")
	}
	mayLackPassword := u.Provider == "" && u.Posting != watchlist.Posting{}
	if (u.PasswordHash == "") != (u.Provider != "") && !mayLackPassword {
		add("/password", "required", "an account needs a password, or comes from an identity provider")
	}
	if len(u.Provider) > watchlist.MaxShort || len(u.Authority) > watchlist.MaxShort {
		add("/provider", "too_long", "at most 200 bytes")
	}
	return v
}

func notLogin(r rune) bool { return frozen.IsSpace(r) || frozen.IsControl(r) }

// guarded tells that changes of accounts and of what decisions rest on are held to what
// people rely on: a log from before is applied as it was.
func (s *step) guarded() bool { return s.reader >= command.GuardsLevel }

// userPut creates or replaces an account; one that is disabled, or has another password,
// loses its sessions.
func (s *step) userPut(u watchlist.User, create bool) (command.Result, error) {
	if v := checkUser(u); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	if r, err := s.refuseKeeperAtPost(u.Role); err != nil || r.Code != command.OK {
		return r, err
	}
	old, found, err := optional(registry.Users.Get(s.tx, u.ID))
	if err != nil {
		return command.Result{}, err
	}
	owner, taken, err := optional(s.tx.LoginOwner(u.LoginKey()))
	if err != nil {
		return command.Result{}, err
	}
	switch {
	case create && found, taken && owner != u.ID:
		return refused(command.Exists)
	case !create && !found:
		return refused(command.NotFound)
	}
	u.CreatedAt, u.StopLiftedAt = s.now, old.StopLiftedAt
	u.LastSignInAt = old.LastSignInAt
	u.Unconfirmed = u.Unconfirmed && old.Unconfirmed
	u.PasswordExposed = old.PasswordExposed && u.PasswordHash == old.PasswordHash
	if found {
		u.CreatedAt = old.CreatedAt
	}
	if err := s.assignToPost(&u, &old); err != nil {
		return command.Result{}, err
	}
	result, err := s.storeUser(&u, &old)
	if err != nil || result.Code != command.OK {
		return result, err
	}
	if found && u.Disabled != old.Disabled {
		if err := s.journal(watchlist.Decision{Topic: watchlist.TopicAccount, Subject: string(u.ID), Revokes: u.Disabled}); err != nil {
			return result, err
		}
	}
	return result, s.trackStaff(&u, &old)
}

// storeUser stores the next revision of an account, and ends the sessions and keys that the change makes void.
func (s *step) storeUser(u, old *watchlist.User) (command.Result, error) {
	if s.guarded() {
		if r, err := s.guardUser(u, old); err != nil || r.Code != command.OK {
			return r, err
		}
	}
	// The login's key follows from the posting, which need not be the command's. Two accounts under one key would fail every snapshot.
	if owner, isTaken, err := optional(s.tx.LoginOwner(u.LoginKey())); err != nil || (isTaken && owner != u.ID) {
		return command.Result{Code: command.Exists}, err
	}
	s.noteLostRole(u, old)
	if err := s.tx.PutUser(*u); err != nil {
		return command.Result{}, err
	}
	if old.ID != "" && u.Disabled != old.Disabled {
		if err := s.markActsOf(string(u.ID), u.Disabled); err != nil {
			return command.Result{}, err
		}
	}
	if old.Administers() && !u.Administers() {
		if err := s.endAccessOfDismissed(); err != nil {
			return command.Result{}, err
		}
	}
	if u.Disabled || s.guarded() && u.PasswordHash != old.PasswordHash {
		if err := s.dropSessions(u.ID); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK, Revision: u.Revision}, nil
}

// guardUser refuses a change that starts from an account as it was before another change,
// and one that leaves nobody to administer the cluster. It sets what Apply sets; old is
// zero for a new account.
func (s *step) guardUser(u, old *watchlist.User) (command.Result, error) {
	if u.Revision != old.Revision {
		return command.Result{Code: command.Conflict, Revision: old.Revision}, nil
	}
	if old.Administers() && !u.Administers() {
		all, err := registry.Users.List(s.tx)
		if err != nil {
			return command.Result{}, err
		}
		if !slices.ContainsFunc(all, func(x watchlist.User) bool { return x.ID != u.ID && x.Administers() }) {
			return refused(command.LastAdministrator)
		}
	}
	u.Revision++
	if !u.Disabled {
		u.DisabledAt = 0
		return command.Result{Code: command.OK}, nil
	}
	if u.DisabledAt = old.DisabledAt; u.DisabledAt == 0 {
		u.DisabledAt = s.now
		return command.Result{Code: command.OK}, s.queue(s.now+watchlist.KeepAccount, registry.DueAccount, []byte(u.ID))
	}
	return command.Result{Code: command.OK}, nil
}

func (s *step) dropSessions(user watchlist.UserID) error {
	return s.tx.DropSessionsWhere(func(session *watchlist.Session) bool { return session.User == user })
}

// signIn starts a session for an account as it was when its password was checked.
func (s *step) signIn(c *command.SessionPut) (command.Result, error) {
	u, err := registry.Users.Get(s.tx, c.Session.User)
	if found, err := exists(err); err != nil {
		return command.Result{}, err
	} else if found && c.Account != 0 && c.Account != u.Revision {
		return command.Result{Code: command.Conflict, Revision: u.Revision}, nil
	}
	return s.sessionPut(c.Session)
}

// sessionPut starts a session, or moves the end of one.
func (s *step) sessionPut(n watchlist.Session) (command.Result, error) {
	if n.TokenHash == "" || len(n.TokenHash) > watchlist.MaxShort {
		return invalid("/token_hash", "required", "a session has the hash of its token")
	}
	if n.ExpiresAt <= s.now {
		return refused(command.Expired)
	}
	u, err := registry.Users.Get(s.tx, n.User)
	if err != nil || u.Disabled {
		return refuseMissing(err)
	}
	old, found, err := optional(registry.Sessions.Get(s.tx, n.TokenHash))
	if err != nil {
		return command.Result{}, err
	}
	if !found {
		if err := s.noteSignIn(u, &n); err != nil {
			return command.Result{}, err
		}
	}
	n.CreatedAt = s.now
	if found {
		if old.User != n.User {
			return refused(command.Exists)
		}
		n.CreatedAt = old.CreatedAt
	} else if err := s.queue(n.ExpiresAt, registry.DueSession, []byte(n.TokenHash)); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, registry.Sessions.Put(s.tx, n)
}

// sessionDrop ends one session, or those of a sign-in at the provider or of a user, of which there may be none.
func (s *step) sessionDrop(c command.SessionDrop) (command.Result, error) {
	if c.TokenHash == "" && c.ProviderSignIn != "" {
		return command.Result{Code: command.OK}, s.tx.DropSessionsWhere(c.Ends)
	}
	if c.TokenHash == "" {
		if c.User == "" {
			return invalid("/user", "required", "name a session or a user")
		}
		return command.Result{Code: command.OK}, s.dropSessions(c.User)
	}
	if _, err := registry.Sessions.Get(s.tx, c.TokenHash); err != nil {
		return refuseMissing(err)
	}
	return command.Result{Code: command.OK}, registry.Sessions.Drop(s.tx, c.TokenHash)
}
