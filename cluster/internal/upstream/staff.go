package upstream

import (
	"context"
	"slices"

	"vigie/cluster/feedserve"
	"vigie/cluster/internal/staff"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// staffNews is what the home has announced of this post's staff. Whenever it changes, they are fetched.
type staffNews struct {
	epoch                  uint64
	version, unconfirmedAt int64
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
	home, err := c.s.Replica.Registry.Home()
	if err != nil || home.AccountsVersion == 0 {
		return err
	}
	held, err := c.listHeld(&home)
	if err != nil {
		return err
	}
	news := staffNews{now.epoch, home.AccountsVersion, home.UnconfirmedAt}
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
	users, err := c.s.Replica.Registry.Users()
	if err != nil {
		return nil, err
	}
	keys, err := c.s.Replica.Registry.APIKeys()
	return staff.ListHeld(users, listAccounts(users, keys, c.s.Now().UnixMilli()), h.Accounts), err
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
	for unknown := range slices.Chunk(staff.ListUnknown(held, answer.Staff), command.MaxItems) {
		if err := c.s.applyAtPost(ctx, command.HomeStaff{Unknown: unknown}); err != nil {
			return err
		}
	}
	if err := c.storeCopies(ctx, answer.Staff); err != nil {
		return err
	}
	return c.s.applyAtPost(ctx, command.HomeStaff{Orders: answer.Orders, Version: answer.Version})
}

func (c *staffCopier) storeCopies(ctx context.Context, copies []watchlist.User) error {
	for len(copies) > 0 {
		part := copies[:countFitting(copies)]
		if err := c.s.applyAtPost(ctx, command.HomeStaff{Staff: part}); err != nil {
			return err
		}
		copies = copies[len(part):]
	}
	return nil
}

// closeAll deletes the staff's passwords from a post that its home has removed.
func (c *staffCopier) closeAll(ctx context.Context) error {
	if c.hasClosed {
		return nil
	}
	users, err := c.s.Replica.Registry.Users()
	if err != nil {
		return err
	}
	var closed []watchlist.User
	for _, u := range users {
		if u.Posting.FromHome && u.PasswordHash != "" {
			closed = append(closed, watchlist.User{ID: u.ID, Disabled: true})
		}
	}
	err = c.storeCopies(ctx, closed)
	c.hasClosed = err == nil
	return err
}
