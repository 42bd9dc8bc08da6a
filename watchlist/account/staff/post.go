package staff

import (
	"slices"

	"vigie/watchlist"
)

// MergeCopy returns an account as a post stores it once its home has sent a copy. held is zero for a new account.
// The password that somebody has chosen at the post stays until the home issues another.
func MergeCopy(held, sent watchlist.User) watchlist.User {
	if sent.Disabled {
		held.Disabled = true
		held.PasswordHash = ""
		held.Posting.FromHome = true
		return held
	}
	u := held
	u.ID, u.Login, u.FullName = sent.ID, sent.Login, sent.FullName
	u.Role, u.Post, u.Authority = sent.Role, sent.Post, sent.Authority
	u.StopLiftedAt = max(held.StopLiftedAt, sent.StopLiftedAt)
	u.Disabled = false
	isOutdated := !held.Posting.FromHome || held.PasswordHash == "" || sent.Posting.IssuedAt > held.Posting.IssuedAt
	// A post that was restored may hold a one-time password again that its person has long replaced.
	isUsedUp := held.MustChange && !sent.MustChange && sent.PasswordHash != "" && sent.Posting.IssuedAt == held.Posting.IssuedAt
	if isOutdated || isUsedUp || held.PasswordHash == sent.PasswordHash {
		u.PasswordHash, u.MustChange = sent.PasswordHash, sent.MustChange
		u.Posting = watchlist.Posting{IssuedAt: sent.Posting.IssuedAt, FromHome: true}
	}
	return u
}

// MayChangeCopy reports whether a post may make a change to its copy of an account. Its person may choose a password, and the post's
// administrator may disable it, as when a dismissal comes by radio.
func MayChangeCopy(old, u watchlist.User, byOwner bool) bool {
	hasSameDuties := u.Login == old.Login && u.FullName == old.FullName && u.Role == old.Role && u.Post == old.Post &&
		u.Authority == old.Authority
	hasSamePassword := u.PasswordHash == old.PasswordHash && u.MustChange == old.MustChange
	isReopened := old.Disabled && !u.Disabled
	return hasSameDuties && !isReopened && (byOwner || hasSamePassword)
}

// MergeOrders returns the orders that hold at a post once its home has sent new ones. An account that was renewed at the post stays
// without its appointment until the home has withdrawn that and given it again.
func MergeOrders(held, sent []watchlist.PostAccount) []watchlist.PostAccount {
	orders := slices.Clone(sent)
	for i := range orders {
		orders[i].Renewed = orders[i].Decides && watchlist.FindPostAccount(held, orders[i].ID).Renewed
	}
	return orders
}

// KeepShutOut returns orders that also disable whom the held ones disable.
func KeepShutOut(held, sent []watchlist.PostAccount) []watchlist.PostAccount {
	orders := slices.DeleteFunc(slices.Clone(sent), func(a watchlist.PostAccount) bool {
		return watchlist.FindPostAccount(held, a.ID).Disabled
	})
	orders = append(orders, watchlist.Filter(held, func(a watchlist.PostAccount) bool { return a.Disabled })...)
	return orders
}

// ListHeld returns a post's report. local are its own accounts and keys, of which no secret is reported.
func ListHeld(users []watchlist.User, local, orders []watchlist.PostAccount) (held []watchlist.HeldAccount) {
	for _, a := range local {
		order := watchlist.FindPostAccount(orders, a.ID)
		held = append(held, watchlist.HeldAccount{Account: watchlist.PostAccount{
			ID: a.ID, Login: a.Login, Role: a.Role, Key: a.Key, Decides: order.Decides, Disabled: order.Disabled, Renewed: order.Renewed,
		}})
	}
	for _, u := range users {
		if !u.Posting.FromHome {
			continue
		}
		account := watchlist.HeldAccount{
			Account:  watchlist.PostAccount{ID: string(u.ID), Role: u.Role, Staff: true, Disabled: u.Disabled},
			IssuedAt: u.Posting.IssuedAt, LastSignInAt: u.LastSignInAt,
		}
		if !u.MustChange {
			account.PasswordHash = u.PasswordHash
		}
		if u.Disabled && u.PasswordHash != "" { // The home's own dismissal removes the password.
			account.DisabledAt = u.DisabledAt
		}
		held = append(held, account)
	}
	return held
}

// ListUnknown returns the working copies of which the home has sent no word.
func ListUnknown(held []watchlist.HeldAccount, sent []watchlist.User) (unknown []watchlist.UserID) {
	for _, h := range held {
		id := watchlist.UserID(h.Account.ID)
		isSent := slices.ContainsFunc(sent, func(u watchlist.User) bool { return u.ID == id })
		if h.Account.Staff && !h.Account.Key && !h.Account.Disabled && !isSent {
			unknown = append(unknown, id)
		}
	}
	return unknown
}
