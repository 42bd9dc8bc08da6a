package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// stopLift records that what an account did until now counts towards no limit. The account's
// revision stays, so that neither a sign-in nor a change that is under way fails for it.
func (s *step) stopLift(id watchlist.UserID) (command.Result, error) {
	u, err := registry.Users.Get(s.tx, id)
	if err != nil {
		return refuseMissing(err)
	}
	key, err := registry.APIKeys.Get(s.tx, watchlist.KeyID(s.env.Actor))
	if _, err := exists(err); err != nil {
		return command.Result{}, err
	}
	if s.env.Actor == string(id) || key.By == string(id) {
		return refused(command.SamePerson)
	}
	old := u
	u.StopLiftedAt = s.now
	if err := s.trackStaff(&u, &old); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, s.tx.PutUser(u)
}
