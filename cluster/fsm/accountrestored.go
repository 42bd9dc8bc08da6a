package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// holdAccess makes accounts and keys wait, and ends all sessions. An edge post's copies of its staff follow their home instead.
//
// After a snapshot nobody stands by with a new key, so those go on who keep a crossing open. An administrator gets in by a reset of his
// password on the node's machine; if no administrator has a password, the identity provider's go on.
func (s *step) holdAccess(isSnapshot bool) error {
	users, errUsers := registry.Users.List(s.tx)
	keys, errKeys := registry.APIKeys.List(s.tx)
	if err := errors.Join(errUsers, errKeys); err != nil {
		return err
	}
	goesOn := func(role watchlist.Role) bool {
		return isSnapshot && (role == watchlist.RoleOfficer || role == watchlist.RoleSupervisor || role == watchlist.RoleNode)
	}
	hasWayIn := !isSnapshot || slices.ContainsFunc(users, func(u watchlist.User) bool { return u.Administers() && u.Provider == "" })
	for _, u := range users {
		if u.Disabled || u.Posting.FromHome || goesOn(u.Role) || (u.Administers() && !hasWayIn) {
			continue
		}
		u.Unconfirmed = true
		if err := s.tx.PutUser(u); err != nil {
			return err
		}
	}
	for _, k := range keys {
		if k.Revoked || k.FromHome || goesOn(k.Role) {
			continue
		}
		k.Unconfirmed = true
		if err := registry.APIKeys.Put(s.tx, k); err != nil {
			return err
		}
	}
	return s.tx.DropSessionsWhere(func(*watchlist.Session) bool { return true })
}

// confirmAccess lets the accounts and keys that wait work again, except those of which an edge post says that they were shut out.
func (s *step) confirmAccess() error {
	users, errUsers := registry.Users.List(s.tx)
	keys, errKeys := registry.APIKeys.List(s.tx)
	disputed, errDisputed := s.listDisputedAccess()
	if err := errors.Join(errUsers, errKeys, errDisputed); err != nil {
		return err
	}
	for _, u := range users {
		if !u.Unconfirmed || slices.Contains(disputed, string(u.ID)) {
			continue
		}
		u.Unconfirmed = false
		if err := s.tx.PutUser(u); err != nil {
			return err
		}
	}
	for _, k := range keys {
		if !k.Unconfirmed || slices.Contains(disputed, string(k.ID)) {
			continue
		}
		k.Unconfirmed = false
		if err := registry.APIKeys.Put(s.tx, k); err != nil {
			return err
		}
	}
	return s.trackPostKeys()
}

// listDisputedAccess returns the ids of the accounts and keys whose end an edge post has returned, while that post is not confirmed.
func (s *step) listDisputedAccess() (ids []string, _ error) {
	returned, err := registry.ReturnedDecisions.List(s.tx)
	for _, r := range returned {
		d := r.Decision
		isOnAccess := d.Topic == watchlist.TopicAccount || d.Topic == watchlist.TopicKey
		if isOnAccess && d.Revokes && r.Outcome == watchlist.ReturnWaits {
			ids = append(ids, d.Subject)
		}
	}
	return ids, err
}
