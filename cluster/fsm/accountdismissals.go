package fsm

import (
	"errors"
	"strings"

	"vigie/cluster/registry"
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
	keys, err := registry.APIKeys.List(s.tx)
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
	u, found, errUser := optional(registry.Users.Get(s.tx, watchlist.UserID(person)))
	home, _, errHome := optional(registry.Home.Get(s.tx))
	if err := errors.Join(errUser, errHome); err != nil || !found {
		return false, err
	}
	return !u.Administers() || watchlist.FindPostAccount(home.Accounts, person).Disabled, nil
}
