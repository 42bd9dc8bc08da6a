package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// noteSignIn stores an account's last sign-in. The session of a cut-off node arrives late, and says when it began.
func (s *step) noteSignIn(u watchlist.User, session *watchlist.Session) error {
	if s.reader < command.StopsLevel {
		return nil
	}
	began := cmp.Or(session.CreatedAt, s.now)
	u.LastSignInAt = min(max(u.LastSignInAt, began), s.now)
	return s.tx.PutUser(u)
}

// touchSession moves a session's last use forward, at most to the present.
func (s *step) touchSession(c command.SessionTouch) (command.Result, error) {
	session, err := registry.Sessions.Get(s.tx, c.TokenHash)
	if err != nil {
		return refuseMissing(err)
	}
	session.Terms.ActiveAt = min(max(session.Terms.ActiveAt, c.At), s.now)
	return command.Result{Code: command.OK}, registry.Sessions.Put(s.tx, session)
}

// putTwoFactors replaces what one member demands.
func (s *step) putTwoFactors(c command.TwoFactorsPut) (command.Result, error) {
	if slices.ContainsFunc(c.Roles, func(r watchlist.Role) bool { return !knownRole(r) }) {
		return invalid("/roles", "unknown_value", "not one of the allowed values")
	}
	if _, err := registry.Members.Get(s.tx, c.Node); err != nil {
		return refuseMissing(err)
	}
	demands, err := s.tx.TwoFactorDemands()
	if err != nil {
		return command.Result{}, err
	}
	demands = slices.DeleteFunc(demands, func(d command.TwoFactorsPut) bool { return d.Node == c.Node })
	return command.Result{Code: command.OK}, s.tx.PutTwoFactorDemands(append(demands, c))
}
