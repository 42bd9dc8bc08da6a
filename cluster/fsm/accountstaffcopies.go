package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
)

// copyHomeStaff stores at an edge post what its home says of its accounts.
func (s *step) copyHomeStaff(c command.HomeStaff) (command.Result, error) {
	h, err := registry.Home.Get(s.tx)
	if err != nil {
		return refuseMissing(err)
	}
	for _, id := range c.Unknown {
		if err := s.makeLocal(id); err != nil {
			return command.Result{}, err
		}
	}
	for _, sent := range c.Staff {
		if err := s.putStaffCopy(sent, slices.Contains(c.Reopened, sent.ID)); err != nil {
			return command.Result{}, err
		}
	}
	if c.Version == 0 {
		return command.Result{Code: command.OK}, nil
	}
	h.AccountsHeard = c.Version
	if err := cmp.Or(s.copyHomeKeys(c.Keys), s.takeOrders(&h, c.Orders)); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, s.storeHome(h)
}

// storeHome stores the record of this post's home, and has the copy in memory read again.
func (s *step) storeHome(h watchlist.Home) error {
	s.received = true
	return registry.Home.Put(s.tx, h)
}

// takeOrders puts the home's orders about accounts into h, and ends the sessions and keys of those that it has newly disabled.
func (s *step) takeOrders(h *watchlist.Home, orders []watchlist.PostAccount) error {
	dismisses := false
	for _, a := range orders {
		if !a.Disabled || watchlist.FindPostAccount(h.Accounts, a.ID).Disabled {
			continue
		}
		dismisses = true
		if err := s.dropSessions(watchlist.UserID(a.ID)); err != nil {
			return err
		}
	}
	h.Accounts = staff.MergeOrders(h.Accounts, orders)
	if !dismisses || !s.hasDismissals() {
		return nil
	}
	if err := s.storeHome(*h); err != nil {
		return err
	}
	return s.endAccessOfDismissed()
}

// takeAnnouncedOrders takes over what a HomePut says of accounts. Only a home that keeps no staff sends its orders that way.
func (s *step) takeAnnouncedOrders(h, told *watchlist.Home) error {
	h.AccountsVersion = told.AccountsVersion
	switch {
	case told.AccountsVersion > 0:
		return nil
	case h.AccountsHeard > 0:
		// The home has kept staff before, so it was restored from an older release's backup.
		return s.takeOrders(h, staff.KeepShutOut(h.Accounts, told.Accounts))
	}
	return s.takeOrders(h, told.Accounts)
}

func (s *step) putStaffCopy(sent watchlist.User, mayReopen bool) error {
	old, found, err := optional(registry.Users.Get(s.tx, sent.ID))
	if err != nil || (!found && sent.Disabled) {
		return err
	}
	reopens := old.Posting.FromHome && old.Disabled && !sent.Disabled
	if reopens && !mayReopen {
		return nil
	}
	u := staff.MergeCopy(old, sent)
	u.CreatedAt = cmp.Or(old.CreatedAt, s.now)
	if u == old || len(checkUser(u)) > 0 || (!u.Disabled && !u.CanBeStaff()) {
		return nil
	}
	if err := s.freeLogin(&u); err != nil {
		return err
	}
	isRenewed := u.MustChange && u.PasswordHash != old.PasswordHash
	if u.PasswordHash == "" || isRenewed {
		// The home can't list the passkeys that were made here, so a lost tablet's passkey ends with the password.
		if err := s.tx.PutPasskeys(u.ID, nil); err != nil {
			return err
		}
	}
	_, err = s.storeUser(&u, &old)
	return err
}

// freeLogin deletes the copy of an earlier account of the home that had the same login.
func (s *step) freeLogin(u *watchlist.User) error {
	owner, isTaken, err := optional(s.tx.LoginOwner(u.LoginKey()))
	if err != nil || !isTaken || owner == u.ID {
		return err
	}
	earlier, err := registry.Users.Get(s.tx, owner)
	if err != nil {
		return err
	}
	if err := s.dropSessions(owner); err != nil {
		return err
	}
	return s.tx.DropUser(earlier)
}

// makeLocal turns the copy of an account that the home has lost into a local account, which the home sees and can disable.
// If a local account has the login already, the copy is closed.
func (s *step) makeLocal(id watchlist.UserID) error {
	u, found, err := optional(registry.Users.Get(s.tx, id))
	if err != nil || !found || !u.Posting.FromHome {
		return err
	}
	_, isTaken, err := optional(s.tx.LoginOwner(u.Login))
	if err != nil {
		return err
	}
	if isTaken || u.PasswordHash == "" {
		return s.putStaffCopy(watchlist.User{ID: id, Disabled: true}, false)
	}
	u.Posting = watchlist.Posting{}
	return s.tx.PutUser(u)
}

// putUserUnderOrders is userPut within what the home of an edge post allows.
func (s *step) putUserUnderOrders(c command.UserPut) (command.Result, error) {
	h, isPost, err := optional(registry.Home.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	if !isPost {
		return s.userPut(c.User, c.Create)
	}
	old, _, err := optional(registry.Users.Get(s.tx, c.User.ID))
	if err != nil {
		return command.Result{}, err
	}
	order := watchlist.FindPostAccount(h.Accounts, string(c.User.ID))
	byOwner := s.env.Actor == string(c.User.ID)
	switch {
	case order.Disabled:
		return invalid("/disabled", "not_allowed", "the home cluster has disabled this account: an administrator there opens it again "+
			"with 'vigie cluster post account POST LOGIN --disabled=false'")
	case old.Posting.FromHome && !staff.MayChangeCopy(old, c.User, byOwner):
		return invalid("", "not_allowed", "the home cluster keeps this account: change or renew it there. "+
			"Without a link, 'vigie user add' makes a local account")
	}
	result, err := s.userPut(c.User, c.Create)
	isRenewed := !byOwner && c.User.PasswordHash != old.PasswordHash
	if err != nil || result.Code != command.OK || !isRenewed || !order.MayDecide() || s.reader < command.StopsLevel {
		return result, err
	}
	return result, s.suspendAppointment(h, &old)
}

// suspendAppointment takes the right to decide from a local account whose password somebody else has set, and tells the home.
func (s *step) suspendAppointment(h watchlist.Home, u *watchlist.User) error {
	i := slices.IndexFunc(h.Accounts, func(a watchlist.PostAccount) bool { return a.ID == string(u.ID) })
	h.Accounts[i].Renewed = true
	if err := s.storeHome(h); err != nil {
		return err
	}
	text := fmt.Sprintf("The password of %s was renewed at the post, so the account no longer decides. Once its holder confirms that "+
		"nobody else knows the password, run at home: 'vigie cluster post account %s %s --decides'. A home of release 1.1.0 needs "+
		"--decides=false first.", u.Login, h.Post, u.Login)
	_, err := s.caseOpen(&watchlist.Case{
		Kind: watchlist.CaseIncident, Title: fmt.Sprintf("the password of %.36s was renewed at the post", u.Login),
		Watch: "password_reset:" + string(u.ID), KnownAt: s.now,
		Steps: []watchlist.CaseStep{{ID: fmt.Sprintf("renewed/%d/%d", s.now, s.index), Act: watchlist.CaseNote, Text: text}},
	})
	return err
}
