package staff

import (
	"slices"

	"vigie/watchlist"
)

// Change is the context in which an account is created or changed at home.
type Change struct {
	// Old is zero for a new account.
	Old watchlist.User
	// ByOwner tells that the account's own person makes the change.
	ByOwner bool
	// Posts are all edge posts, also the removed ones.
	Posts []watchlist.EdgePost
	Now   int64
}

// Assign sets the Posting of an account. Its password may go to its post once somebody has created, moved or renewed it, or has asked for
// that in u.Posting. A password ends if it was chosen at another post, or if a post has it and the account gets a role of the home.
func Assign(u *watchlist.User, c Change) {
	hasNewPassword := u.PasswordHash != c.Old.PasswordHash
	hasMoved := !watchlist.SameOffice(u.Post, c.Old.Post)
	isRenewed := hasNewPassword && !c.ByOwner
	isAssigned := hasMoved || isRenewed || u.Posting.Includes(u.Post) || c.Old.IsStaffOf(u.Post)

	u.Posting = c.Old.Posting
	isHeld := slices.ContainsFunc(c.Posts, func(p watchlist.EdgePost) bool { return p.JoinedAt > 0 && u.Posting.Includes(p.Name) })
	switch {
	case hasNewPassword:
		u.Posting = watchlist.Posting{IssuedAt: max(c.Now, u.Posting.IssuedAt+1)}
	case hasMoved && u.Posting.ChosenHash != "", isHeld && !u.CanBeStaff():
		EndPassword(u, c.Now)
	}
	switch {
	case !u.CanBeStaff():
		u.Posting.Offices = ""
	case isAssigned:
		u.Posting.Add(u.Post)
	}
}

// EndPassword leaves an account without a password, until somebody renews it.
func EndPassword(u *watchlist.User, now int64) {
	isAssigned := u.IsStaffOf(u.Post)
	u.PasswordHash = ""
	u.Posting = watchlist.Posting{IssuedAt: max(now, u.Posting.IssuedAt+1)}
	if isAssigned {
		u.Posting.Add(u.Post)
	}
}

// findPasswordHash returns the hash that opens an account at an edge post, or "".
func findPasswordHash(u *watchlist.User, post string) string {
	if u.Posting.ChosenAt == post {
		return u.Posting.ChosenHash
	}
	return u.PasswordHash
}

// takeChosenPassword keeps a password that somebody has chosen at a post, and ends the one that it replaces.
func takeChosenPassword(u *watchlist.User, post string, held watchlist.HeldAccount) {
	isOutdated := held.IssuedAt < u.Posting.IssuedAt
	if isOutdated || held.PasswordHash == "" || held.PasswordHash == findPasswordHash(u, post) {
		return
	}
	u.PasswordHash = ""
	u.MustChange = false
	u.PasswordExposed = false
	u.Posting = watchlist.Posting{IssuedAt: u.Posting.IssuedAt, ChosenHash: held.PasswordHash, ChosenAt: post}
	u.Posting.Add(post)
}
