package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// keepsStaff reports whether this cluster keeps the accounts of its edge posts.
func (s *step) keepsStaff() bool { return s.reader >= command.StopsLevel && !s.setup.home }

// assignToPost decides which edge posts may have the password of an account that is created or changed.
func (s *step) assignToPost(u, old *watchlist.User) error {
	if !s.keepsStaff() {
		u.Posting = old.Posting
		return nil
	}
	posts, err := s.tx.EdgePosts()
	if err != nil {
		return err
	}
	staff.Assign(u, staff.Change{Old: *old, ByOwner: s.env.Actor == string(u.ID), Posts: posts, Now: s.now})
	return nil
}

// trackStaff notes a change of an account in the records of the edge posts that it concerns.
func (s *step) trackStaff(u, old *watchlist.User) error {
	if !s.keepsStaff() {
		return nil
	}
	posts, err := s.tx.EdgePosts()
	if err != nil {
		return err
	}
	for _, p := range posts {
		if p.JoinedAt == 0 || p.RemovedAt > 0 || !staff.Track(&p, old, u, s.now, s.reader) {
			continue
		}
		if err := s.tx.PutEdgePost(p); err != nil {
			return err
		}
	}
	return nil
}

// recordStaffReport takes what an edge post says of the accounts that it holds.
func (s *step) recordStaffReport(c command.StaffReport) (command.Result, error) {
	p, err := s.tx.EdgePost(feed.ID(c.Feed).Post())
	if err != nil || p.RemovedAt > 0 || p.Feed != c.Feed {
		return refuseMissing(err)
	}
	isMalformed := func(h watchlist.HeldAccount) bool {
		return len(h.Account.Validate()) > 0 || len(h.PasswordHash) > watchlist.MaxShort
	}
	if slices.ContainsFunc(c.Held, isMalformed) {
		return invalid("/held", "malformed", "each account has an id, a known role and a short hash")
	}
	if p.AccountsHeard == 0 || c.Heard == 0 {
		if err := s.gatherStaff(&p); err != nil {
			return command.Result{}, err
		}
	}
	staff.Acknowledge(&p, c.Heard)
	var changed []watchlist.User
	for _, held := range c.Held {
		old, _, err := optional(registry.Users.Get(s.tx, watchlist.UserID(held.Account.ID)))
		if err != nil {
			return command.Result{}, err
		}
		u := old
		staff.TakeReport(&p, &u, held, s.now, s.reader)
		if u != old {
			changed = append(changed, u)
		}
	}
	if err := s.tx.PutEdgePost(p); err != nil {
		return command.Result{}, err
	}
	for _, u := range changed {
		if err := s.storeReportedUser(u); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, cmp.Or(s.revokeReportedKeys(p.Name, c.Held), s.trackPostKeys())
}

// storeReportedUser stores an account as its post's report has changed it. The post has the password already, so that is no news for it.
func (s *step) storeReportedUser(u watchlist.User) error {
	old, err := registry.Users.Get(s.tx, u.ID)
	if err != nil {
		return err
	}
	if _, err := s.storeUser(&u, &old); err != nil {
		return err
	}
	if u.Disabled == old.Disabled && u.Role == old.Role {
		return nil
	}
	return s.trackStaff(&u, &old)
}

// gatherStaff finds the accounts that were assigned to an edge post before its machine joined.
func (s *step) gatherStaff(p *watchlist.EdgePost) error {
	users, err := registry.Users.List(s.tx)
	for i := range users {
		staff.Track(p, &users[i], &users[i], s.now, s.reader)
	}
	return err
}

// resetStaff ends every password that a stolen edge post may hold.
func (s *step) resetStaff(post string) error {
	users, err := registry.Users.List(s.tx)
	if err != nil {
		return err
	}
	for _, old := range users {
		if !old.Posting.Includes(post) {
			continue
		}
		u := old
		staff.EndPassword(&u, s.now)
		u.PasswordExposed = true
		if _, err := s.storeUser(&u, &old); err != nil {
			return err
		}
		if err := s.trackStaff(&u, &old); err != nil {
			return err
		}
	}
	return nil
}
