package upstream

import (
	"context"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
)

// staffNews is what the home has announced of this post's staff. Whenever it changes, they are fetched.
type staffNews struct {
	epoch                  uint64
	version, unconfirmedAt int64
	// takesKeys tells that this post's feature level has copies of keys.
	takesKeys bool
}

// staffCopier keeps this post's copies of its staff's accounts up to date, and tells the home what became of them.
type staffCopier struct {
	s       *Service
	last    reportState
	fetched staffNews
	// sent and sentHeard are what the home was last told.
	sent      []watchlist.HeldAccount
	sentHeard int64
	// hasClosed tells that the post was removed, and that its copies are closed.
	hasClosed bool
}

func (c *staffCopier) update(ctx context.Context, h *watchlist.Home) error {
	if h.Removed {
		return c.closeAll(ctx)
	}
	now, isDue := c.s.checkReportDue(h, c.last)
	if !isDue {
		return nil
	}
	// The home's record is read after the index, so that no change of it is missed.
	home, err := registry.Home.Get(c.s.Cluster.Registry())
	if err != nil || home.AccountsVersion == 0 {
		return err
	}
	held, err := c.listHeld(&home)
	if err != nil {
		return err
	}
	news := staffNews{now.epoch, home.AccountsVersion, home.UnconfirmedAt, c.s.hasLevel(command.CountryLevel)}
	q := feedserve.StaffQuery{Epoch: now.epoch, Heard: home.AccountsHeard, Held: held, WantsStaff: news != c.fetched}
	if !q.WantsStaff {
		q.Held = slices.DeleteFunc(slices.Clone(held), func(a watchlist.HeldAccount) bool { return slices.Contains(c.sent, a) })
	}
	if q.WantsStaff || len(q.Held) > 0 || q.Heard != c.sentHeard {
		if err := c.exchange(ctx, &home, q); err != nil {
			return err
		}
	}
	c.last, c.fetched = now, news
	c.sent, c.sentHeard = held, q.Heard
	return nil
}

func (c *staffCopier) listHeld(h *watchlist.Home) ([]watchlist.HeldAccount, error) {
	users, err := c.s.Cluster.Registry().Users()
	if err != nil {
		return nil, err
	}
	keys, err := registry.APIKeys.List(c.s.Cluster.Registry())
	held := staff.ListHeld(users, listAccounts(users, keys, c.s.Now().UnixMilli()), h.Accounts)
	return append(held, staff.ListHeldKeys(keys)...), err
}

// exchange sends a report in as many requests as it takes, and stores the answer to the last.
func (c *staffCopier) exchange(ctx context.Context, h *watchlist.Home, q feedserve.StaffQuery) error {
	held := q.Held
	for fits := countFitting(q.Held); fits < len(q.Held); fits = countFitting(q.Held) {
		part := feedserve.StaffQuery{Epoch: q.Epoch, Heard: q.Heard, Held: q.Held[:fits]}
		if _, err := c.s.puller.ExchangeStaff(ctx, h, part); err != nil {
			return err
		}
		q.Held = q.Held[fits:]
	}
	answer, err := c.s.puller.ExchangeStaff(ctx, h, q)
	if err != nil || !q.WantsStaff {
		return err
	}
	if !c.s.hasLevel(command.CountryLevel) {
		answer.Keys = nil
	}
	for unknown := range slices.Chunk(staff.ListUnknown(held, answer.Staff), command.MaxItems) {
		if err := c.s.applyAtPost(ctx, command.HomeStaff{Unknown: unknown}); err != nil {
			return err
		}
	}
	return c.storeAnswer(ctx, answer, held)
}

func (c *staffCopier) storeAnswer(ctx context.Context, answer command.HomeStaff, reported []watchlist.HeldAccount) error {
	for _, part := range splitAnswer(answer, reported) {
		if err := c.s.applyAtPost(ctx, part); err != nil {
			return err
		}
	}
	return nil
}

// splitAnswer returns the commands that store the home's answer to a report. If it fits, that is one command: the home would take no
// dismissal of a new account from a post that had stopped between the copy and the version.
func splitAnswer(answer command.HomeStaff, reported []watchlist.HeldAccount) []command.HomeStaff {
	answer.Reopened = listReopened(reported, answer.Staff)
	encoded, _ := command.Marshal(answer) // An answer that does not encode fails when it is applied.
	fits := len(encoded) <= maxBatchBytes && len(answer.Staff) <= command.MaxItems
	if fits || len(answer.Staff) <= 1 {
		return []command.HomeStaff{answer}
	}
	half := len(answer.Staff) / 2
	first := command.HomeStaff{Staff: answer.Staff[:half]}
	answer.Staff = answer.Staff[half:]
	return append(splitAnswer(first, reported), splitAnswer(answer, reported)...)
}

// listReopened returns the accounts that the home sends as working although they were reported as disabled.
func listReopened(reported []watchlist.HeldAccount, sent []watchlist.User) (ids []watchlist.UserID) {
	for _, u := range sent {
		wasDisabled := func(h watchlist.HeldAccount) bool { return h.Account.ID == string(u.ID) && h.Account.Disabled }
		if !u.Disabled && slices.ContainsFunc(reported, wasDisabled) {
			ids = append(ids, u.ID)
		}
	}
	return ids
}

// closeAll deletes the staff's passwords from a post that its home has removed.
func (c *staffCopier) closeAll(ctx context.Context) error {
	if c.hasClosed {
		return nil
	}
	users, err := c.s.Cluster.Registry().Users()
	if err != nil {
		return err
	}
	var closed []watchlist.User
	for _, u := range users {
		if u.Posting.FromHome && u.PasswordHash != "" {
			closed = append(closed, watchlist.User{ID: u.ID, Disabled: true})
		}
	}
	if len(closed) > 0 {
		err = c.storeAnswer(ctx, command.HomeStaff{Staff: closed}, nil)
	}
	c.hasClosed = err == nil
	return err
}
