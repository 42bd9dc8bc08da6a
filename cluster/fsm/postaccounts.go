package fsm

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// putPostAccount appoints or disables an account of an edge post, or takes that back.
func (s *step) putPostAccount(c command.PostAccountPut) (command.Result, error) {
	p, err := s.tx.EdgePost(c.Post)
	i := slices.IndexFunc(p.Accounts, func(a watchlist.PostAccount) bool { return a.ID == c.Account })
	if err != nil || p.RemovedAt > 0 || i < 0 {
		return refuseMissing(err)
	}
	account := &p.Accounts[i]
	if c.Decides && !account.Role.SecondLine() {
		return invalid("/decides", "not_allowed", "only a supervisor or an administrator decides: change the account's role at the post first")
	}
	account.Decides, account.Disabled = c.Decides, c.Disabled
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(p)
}
