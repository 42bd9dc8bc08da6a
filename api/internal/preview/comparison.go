package preview

import (
	"context"
	"errors"
	"slices"

	"vigie/api/internal/access"
	"vigie/cluster/registry"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// itemsPerPage is how many items are read at a time.
const itemsPerPage = 256

// errUnanswered means that a partner has not said yet what it holds, so that nobody knows what it would lose.
var errUnanswered = errors.New("the partner has not answered since the loss")

// comparison counts how one draft differs from the state on which it rests. It does not know which operation has made the draft.
type comparison struct {
	*Estimator
	*tally
	set *registry.ChangeSet
}

func (c *comparison) countAll(ctx context.Context) error {
	c.countCluster()
	c.countTerms()
	items := c.newItemComparison()
	if err := errors.Join(items.countAll(ctx), c.countResumptions(ctx), c.countHitReports(items.own)); err != nil {
		return err
	}
	return c.countClearances()
}

// countCluster counts the changes to partners, machines, keys, feeds and outboxes.
func (c *comparison) countCluster() {
	before, after := &c.set.Before, &c.set.After
	for _, partner := range listMissing(before.Partners, after.Partners) {
		c.partners, c.isIrreversible = append(c.partners, partner), true
	}
	lockedOut := listMissing(before.Machines, after.Machines)
	c.machines = append(c.machines, lockedOut...)
	c.countFinal(machine, "", len(lockedOut))
	for _, post := range before.Invitations {
		isKept := slices.ContainsFunc(after.Invitations, func(p watchlist.EdgePost) bool { return p.Feed == post.Feed })
		if !isKept && post.EndsAt > c.now {
			c.count(invitations, "", 1)
		}
	}
	for _, key := range listMissing(before.APIKeys, after.APIKeys) {
		if key.ExpiresAt == 0 || key.ExpiresAt > c.now {
			c.count(program, key.Label, 1)
			c.isIrreversible = true
		}
	}
	if before.Certificates != after.Certificates {
		c.countFinal(keys, "", 1)
	}
	if before.Epoch != after.Epoch {
		for _, partner := range after.Partners {
			c.countFinal(halted, partner, 1)
		}
	}
	c.countFinal(discarded, "", before.SetAside-after.SetAside)
}

// countTerms counts the safeguards that a partner's terms lose, and new terms for a country that is no partner. The items and the
// reports that this lets through are counted with the others.
func (c *comparison) countTerms() {
	before, after := &c.set.Before.Policy, &c.set.After.Policy
	for _, partner := range c.set.After.Partners {
		was, now := before.FindTerms(partner), after.FindTerms(partner)
		if was.Bureau != "" && now.Bureau == "" {
			c.count(noBureau, string(partner), 1)
		}
		c.count(unasked, string(partner), len(listMissing(was.AsksFirst, now.AsksFirst)))
	}
	for _, terms := range after.Terms {
		isNew := !slices.ContainsFunc(before.Terms, func(t sharing.Terms) bool { return t.Partner == terms.Partner })
		if isNew && !slices.Contains(c.set.After.Partners, terms.Partner) {
			c.count(noPartner, string(terms.Partner), 1)
		}
	}
}

// countHitReports counts the reports of this country that the draft has put into a feed.
func (c *comparison) countHitReports(own watchlist.Country) error {
	for report, err := range c.set.HitReports {
		if err != nil {
			return err
		}
		was, now := report.Before, report.After
		isSent := now != nil && now.Verdict != "" && now.ID.Origin() == own
		if isSent && (was == nil || was.Revision != now.Revision) {
			c.countFinal(reported, now.To, 1)
		}
	}
	return nil
}

// countClearances counts those that end here, and those that a partner has reported on the items that it loses. An item that comes
// back to a partner may have changed in any way, so the partner does not keep them.
func (c *comparison) countClearances() error {
	for clearance, err := range c.set.Clearances {
		if err != nil {
			return err
		}
		if clearance.After == nil && clearance.Before.Until > c.now {
			c.countFinal(uncleared, "", 1)
		}
	}
	if len(c.items) == 0 {
		return nil
	}
	for report, err := range c.set.ClearedAbroad {
		if err != nil {
			return err
		}
		partner := report.ID.Origin()
		if report.ClearedAt != 0 && c.items[access.StopPlace{Entry: report.Entry, Partner: string(partner)}] {
			c.countFinal(uncleared, partner, 1)
		}
	}
	return nil
}

// countResumptions counts what each partner that is served again after a loss holds, and would not get from the list as it is.
func (c *comparison) countResumptions(ctx context.Context) error {
	for _, partner := range listMissing(c.set.Before.HeldBack, c.set.After.HeldBack) {
		if !slices.Contains(c.set.After.Partners, partner) {
			continue
		}
		all, err := c.Node.Partners.Unsettled()
		i := slices.IndexFunc(all, func(f registry.Feed) bool { return f.ID.To() == string(partner) })
		if i < 0 {
			return err
		}
		leaving, err := c.listLeaving(ctx, string(partner))
		if err != nil {
			return err
		}
		for _, id := range slices.Compact(slices.Sorted(slices.Values(append(leaving, region.ListUnread(&all[i])...)))) {
			c.countItem(unshared, id, partner)
		}
		// The partner may have the only copy of what it has not given back.
		isUnanswered := all[i].Unsettled() == "no_answer"
		c.isIrreversible = c.isIrreversible || isUnanswered || len(region.ListUnread(&all[i])) > 0
		if isUnanswered {
			return errUnanswered
		}
	}
	return nil
}

func (c *comparison) listLeaving(ctx context.Context, recipient string) (ids []watchlist.EntryID, _ error) {
	for after := ""; ctx.Err() == nil; {
		page, next, err := c.Node.Partners.Returned(after, itemsPerPage)
		for _, r := range page {
			if slices.Contains(r.Leaves, recipient) {
				ids = append(ids, watchlist.EntryID(r.ID))
			}
		}
		if err != nil || next == "" {
			return ids, err
		}
		after = next
	}
	return ids, ctx.Err()
}

// listMissing returns the values of before that after lacks.
func listMissing[T comparable](before, after []T) []T {
	return slices.DeleteFunc(slices.Clone(before), func(x T) bool { return slices.Contains(after, x) })
}
