package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// putPostAccount appoints or disables an account of an edge post, or takes that back.
func (s *step) putPostAccount(c command.PostAccountPut) (command.Result, error) {
	p, err := s.tx.EdgePost(c.Post)
	i := slices.IndexFunc(p.Accounts, func(a watchlist.PostAccount) bool { return a.ID == c.Account })
	if err != nil || p.RemovedAt > 0 || i < 0 {
		return refuseMissing(err)
	}
	account := p.Accounts[i]
	if account.Staff && c.Decides == account.Decides && c.Disabled == account.Disabled {
		return command.Result{Code: command.OK}, nil
	}
	if account.Staff {
		return invalid("/account", "not_allowed", "this cluster keeps the account: use 'vigie user disable', 'enable' or 'edit --role', "+
			"or 'vigie key revoke'")
	}
	isAppointment := c.Decides && !account.Decides
	if isAppointment && account.Key {
		return invalid("/decides", "not_allowed", "an API key never decides: appoint a person's account")
	}
	if isAppointment && !account.Role.SecondLine() {
		return invalid("/decides", "not_allowed", "only a supervisor or an administrator decides: change the account's role at the post first")
	}
	wasDisabled := account.Disabled
	account.Decides, account.Disabled = c.Decides, c.Disabled
	account.Renewed = false
	if s.keepsStaff() {
		staff.Order(&p, account, s.now, s.reader)
	} else {
		p.Accounts[i] = account
	}
	if len(registry.ListAccountOrders(p.Accounts)) > watchlist.MaxPostAccounts {
		return invalid("/account", "too_many", "at most 250 accounts of a post are appointed or disabled: take that back for closed ones")
	}
	if err := s.tx.PutEdgePost(p); err != nil || c.Disabled == wasDisabled {
		return command.Result{Code: command.OK}, err
	}
	return command.Result{Code: command.OK}, s.markActsOf(p.Name+"/"+account.ID, c.Disabled)
}

// recordPostAccounts replaces the local accounts of an edge post by those that it reports. An account that the home has appointed or
// disabled stays even if the report leaves it out, so that no sequence of reports undoes the home's decision.
func (s *step) recordPostAccounts(c command.PostAccountsReport) (command.Result, error) {
	p, err := s.tx.EdgePost(feed.ID(c.Feed).Post())
	if err != nil || p.RemovedAt > 0 || p.Feed != c.Feed {
		return refuseMissing(err)
	}
	if len(c.Accounts) > watchlist.MaxPostAccounts {
		return invalid("/accounts", "too_many", "at most 250 accounts")
	}
	var accounts []watchlist.PostAccount
	isReported := map[string]bool{}
	for _, a := range c.Accounts {
		if len(a.Validate()) > 0 || isReported[a.ID] {
			return invalid("/accounts", "malformed", "each account has an id of its own, a short login and a known role")
		}
		isReported[a.ID] = true
		known := watchlist.FindPostAccount(p.Accounts, a.ID)
		a.Decides, a.Disabled, a.Renewed = known.Decides, known.Disabled, known.Renewed
		a.ChangedAt, a.GrantedAt, a.AppointedAt = known.ChangedAt, known.GrantedAt, known.AppointedAt
		a.DisabledAt, a.DemotedAt = known.DisabledAt, known.DemotedAt
		a.Staff, a.Left = false, false
		if known.Staff {
			a = known
		}
		accounts = append(accounts, a)
	}
	for _, a := range p.Accounts {
		if (a.Staff || a.HasOrder()) && !isReported[a.ID] {
			a.Closed = a.Closed || !a.Staff
			accounts = append(accounts, a)
		}
	}
	p.Accounts = accounts
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(p)
}
