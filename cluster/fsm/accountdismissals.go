package fsm

import (
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// This file keeps out whoever was dismissed: it ends what he has left behind, and holds back what a restore has brought back.

// hasDismissals reports whether the rules of this file hold.
func (s *step) hasDismissals() bool { return s.reader >= command.DismissalsLevel }

// noteLostRole remembers the role that a change takes from an account, so that no old staff sheet gives it back.
func (s *step) noteLostRole(u, old *watchlist.User) {
	u.LostRoles = old.LostRoles
	leavesHost := old.Role == watchlist.RoleAdministrator && old.Authority == "" && u.Authority != ""
	losesRole := old.ID != "" && old.Role != watchlist.RoleOfficer && (u.Role != old.Role || leavesHost)
	if s.hasDismissals() && losesRole && !old.HasLost(old.Role) {
		u.LostRoles = strings.Trim(old.LostRoles+" "+string(old.Role), " ")
	}
}

// endAccessOfDismissed ends the keys and the unused invitations of everybody who no longer administers. Join tokens do not name their
// maker and last a day at most, so they all end.
func (s *step) endAccessOfDismissed() error {
	if !s.hasDismissals() {
		return nil
	}
	if err := s.endJoinTokens(); err != nil {
		return err
	}
	return s.endGrantsOfDismissed()
}

// endGrantsOfDismissed is the part of endAccessOfDismissed that names its makers. It also catches up with earlier dismissals.
func (s *step) endGrantsOfDismissed() error {
	keys, err := s.tx.APIKeys()
	if err != nil {
		return err
	}
	for _, k := range keys {
		if k.Revoked || !k.EndsWithMaker() {
			continue
		}
		if k.Revoked, err = s.isDismissed(k.By); err != nil {
			return err
		}
		if !k.Revoked {
			continue
		}
		if _, err := s.apiKeyPut(k); err != nil {
			return err
		}
	}
	return s.endInvitationsOfDismissed()
}

func (s *step) endInvitationsOfDismissed() error {
	posts, err := s.tx.EdgePosts()
	if err != nil {
		return err
	}
	for _, p := range posts {
		inviter := p.AddedBy
		if p.Successor != nil {
			inviter = p.Successor.AddedBy
		}
		isDismissed, err := s.isDismissed(inviter)
		if err == nil && isDismissed && p.RemovedAt == 0 {
			err = s.endInvitation(p)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isDismissed reports whether the person behind an account or a key no longer administers. It is false if no account stands behind it.
func (s *step) isDismissed(principal string) (bool, error) {
	person, err := s.findKeyMaker(principal)
	if err != nil || person == "" {
		return false, err
	}
	u, found, errUser := optional(s.tx.User(watchlist.UserID(person)))
	home, _, errHome := optional(s.tx.Home())
	if err := errors.Join(errUser, errHome); err != nil || !found {
		return false, err
	}
	return !u.Administers() || watchlist.FindPostAccount(home.Accounts, person).Disabled, nil
}

// holdAccess makes accounts and keys wait, and ends all sessions. An edge post's copies of its staff follow their home instead.
//
// After a snapshot nobody stands by with a new key, so those go on who keep a crossing open. An administrator gets in by a reset of his
// password on the node's machine; if no administrator has a password, the identity provider's go on.
func (s *step) holdAccess(isSnapshot bool) error {
	users, errUsers := s.tx.Users()
	keys, errKeys := s.tx.APIKeys()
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
		if k.Revoked || goesOn(k.Role) {
			continue
		}
		k.Unconfirmed = true
		if err := s.tx.PutAPIKey(k); err != nil {
			return err
		}
	}
	return s.tx.DropSessionsWhere(func(*watchlist.Session) bool { return true })
}

// confirmAccess lets the accounts and keys that wait work again, except those of which an edge post says that they were shut out.
func (s *step) confirmAccess() error {
	users, errUsers := s.tx.Users()
	keys, errKeys := s.tx.APIKeys()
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
		if err := s.tx.PutAPIKey(k); err != nil {
			return err
		}
	}
	return nil
}

// listDisputedAccess returns the ids of the accounts and keys whose end an edge post has returned, while that post is not confirmed.
func (s *step) listDisputedAccess() (ids []string, _ error) {
	returned, err := s.tx.ReturnedDecisions("")
	for _, r := range returned {
		d := r.Decision
		isOnAccess := d.Topic == watchlist.TopicAccount || d.Topic == watchlist.TopicKey
		if isOnAccess && d.Revokes && r.Outcome == watchlist.ReturnWaits {
			ids = append(ids, d.Subject)
		}
	}
	return ids, err
}
