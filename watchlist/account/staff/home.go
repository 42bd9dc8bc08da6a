package staff

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// MakeCopy returns an account as an edge post gets it. Of an account that must not work there, the post gets only the id.
func MakeCopy(u *watchlist.User, post string) watchlist.User {
	hash := findPasswordHash(u, post)
	if u.Disabled || hash == "" || !u.IsStaffOf(post) {
		return watchlist.User{ID: u.ID, Disabled: true}
	}
	return watchlist.User{
		ID: u.ID, Login: u.Login, Role: u.Role, Post: u.Post, Authority: u.Authority, FullName: u.FullName, StopLiftedAt: u.StopLiftedAt,
		PasswordHash: hash, MustChange: u.MustChange, Posting: watchlist.Posting{IssuedAt: u.Posting.IssuedAt, FromHome: true},
	}
}

// Track notes in a post's record that an account has changed from old to u, and reports whether that concerns the post. Who has left the
// post stays in its record, so that verdicts which are still on their way count, and court files name their authors.
func Track(p *watchlist.EdgePost, old, u *watchlist.User, now int64, level uint16) bool {
	if u.Provider != "" {
		return false // A post that uses the same identity provider has a local account with the same id.
	}
	before := watchlist.FindPostAccount(p.Accounts, string(u.ID))
	sent := MakeCopy(u, p.Name)
	if before.ID == "" && sent.Disabled {
		return false
	}
	account := before
	account.ID = string(u.ID)
	account.Staff = true
	account.Closed = before.Closed || before.ID == ""
	account.Disabled = u.Disabled
	account.Left = sent.Disabled
	if !sent.Disabled {
		account.Login, account.FullName = u.Login, u.FullName
		account.Role, account.Service = u.Role, u.Authority
		account.Decides = u.Role.SecondLine()
	}
	if before.Staff && sent == MakeCopy(old, p.Name) && account.Left == before.Left && account.Role == before.Role {
		account = putAccount(p, account, now, level) // The post has nothing to learn.
		return account != before
	}
	Order(p, account, now, level)
	return true
}

// Order stores what the home has decided about an account of a post, under a new version that the post has yet to hear of.
func Order(p *watchlist.EdgePost, account watchlist.PostAccount, now int64, level uint16) {
	before := watchlist.FindPostAccount(p.Accounts, account.ID)
	p.AccountsVersion = max(now, p.AccountsVersion+1)
	account.ChangedAt = p.AccountsVersion
	wasShut := before.ID == "" || before.Disabled || before.Left
	isOpened := wasShut && !account.Disabled && !account.Left
	isAppointed := account.Decides && !before.Decides
	switch {
	case isOpened, isAppointed && level < command.ChronologyLevel:
		account.GrantedAt = p.AccountsVersion
	case isAppointed:
		account.AppointedAt = p.AccountsVersion
	}
	putAccount(p, account, now, level)
}

// putAccount stores an account with the times at which it has lost its rights, and returns it.
func putAccount(p *watchlist.EdgePost, account watchlist.PostAccount, now int64, level uint16) watchlist.PostAccount {
	if before := watchlist.FindPostAccount(p.Accounts, account.ID); level >= command.FactsLevel {
		account.DisabledAt = dateLoss(before.DisabledAt, before.ID == "" || before.Disabled, account.Disabled, now)
		account.DemotedAt = dateLoss(before.DemotedAt, !before.Decides, !account.Decides, now)
	}
	i := slices.IndexFunc(p.Accounts, func(a watchlist.PostAccount) bool { return a.ID == account.ID })
	if i < 0 {
		p.Accounts = append(p.Accounts, account)
	} else {
		p.Accounts[i] = account
	}
	return account
}

// dateLoss returns when a right was lost, or 0 while it holds. since is what was noted before.
func dateLoss(since int64, wasLost, isLost bool, now int64) int64 {
	switch {
	case !isLost:
		return 0
	case wasLost:
		return since
	}
	return now
}

// Acknowledge notes which version of its accounts a post has taken over.
func Acknowledge(p *watchlist.EdgePost, heard int64) {
	p.AccountsHeard = heard
	for i := range p.Accounts {
		account := &p.Accounts[i]
		if account.Staff && !account.Key && account.ChangedAt <= heard { // A post of 1.5.0 takes no keys, so only its report tells.
			account.Closed = account.Left
		}
	}
}

// TakeReport applies what a post holds of one account. u is the home's account with that id, or zero; the caller stores and tracks it.
// A right that the post has heard of and no longer holds was taken away, at the post or before a restore of the home, and ends here too.
func TakeReport(p *watchlist.EdgePost, u *watchlist.User, held watchlist.HeldAccount, now int64, level uint16) {
	account := watchlist.FindPostAccount(p.Accounts, held.Account.ID)
	if account.Staff && account.Key {
		account.Closed = held.Account.Disabled
		putAccount(p, account, now, level)
		return
	}
	isDismissed := u.Disabled && u.Provider == ""
	if isDismissed && !account.Staff {
		// A restore has lost the transfer to this post, where the account would otherwise live on as a local one.
		Order(p, watchlist.PostAccount{
			ID: string(u.ID), Login: u.Login, FullName: u.FullName, Role: u.Role, Service: u.Authority,
			Staff: true, Left: true, Disabled: true,
		}, now, level)
		return
	}
	knowsOpening := p.AccountsHeard > 0 && account.GrantedAt <= p.AccountsHeard
	if !account.Staff && !held.Account.Staff && knowsOpening {
		narrowLocalAccount(p, account, held.Account, now, level)
	}
	if !account.Staff || !held.Account.Staff || !u.IsStaffOf(p.Name) {
		return
	}
	takeChosenPassword(u, p.Name, held)
	u.LastSignInAt = max(u.LastSignInAt, min(held.LastSignInAt, now))
	if account.Left {
		return
	}
	if knowsOpening || held.DisabledAt > account.GrantedAt {
		u.Disabled = u.Disabled || held.Account.Disabled
	}
	if knowsOpening && account.AppointedAt <= p.AccountsHeard && held.Account.Role == watchlist.RoleOfficer {
		u.Role = watchlist.RoleOfficer
	}
}

func narrowLocalAccount(p *watchlist.EdgePost, account, held watchlist.PostAccount, now int64, level uint16) {
	isShutOut := held.Disabled && !account.Disabled
	isUnappointed := account.Decides && account.AppointedAt <= p.AccountsHeard && (!held.Decides || held.Renewed)
	if !isShutOut && !isUnappointed {
		return
	}
	if account.ID == "" {
		if len(ListOrders(p.Accounts)) >= watchlist.MaxPostAccounts {
			return
		}
		account = watchlist.PostAccount{ID: held.ID, Login: held.Login, Role: held.Role, Key: held.Key}
	}
	account.Disabled = account.Disabled || held.Disabled
	if isUnappointed {
		account.Decides = false
		account.Renewed = held.Renewed
	}
	Order(p, account, now, level)
}

// ListOrders returns who decides at a post, and which of its local accounts are disabled.
func ListOrders(accounts []watchlist.PostAccount) (orders []watchlist.PostAccount) {
	for _, a := range accounts {
		if a.HasOrder() && !a.Left {
			orders = append(orders, watchlist.PostAccount{ID: a.ID, Decides: a.Decides, Disabled: a.Disabled})
		}
	}
	return orders
}
