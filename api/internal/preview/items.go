package preview

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"vigie/api/internal/access"
	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/matcher"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// itemComparison counts what a draft does to entries and reported documents: to those that it has written and, if it has changed how
// they are shared or searched, to all others.
type itemComparison struct {
	*comparison
	own watchlist.Country
	// recipients are the partners and the services that may come to see less.
	recipients []sharing.Recipient
	// forecasts say when an entry alerts, before and after. They are nil if the search rules stay.
	forecastBefore, forecastAfter func(*watchlist.Entry) watchlist.AlertForecast
}

func (c *comparison) newItemComparison() *itemComparison {
	before, after := &c.set.Before, &c.set.After
	origin := c.Access.Node.Cluster.Origin()
	items := &itemComparison{comparison: c, own: origin.Country}
	for _, partner := range before.Partners {
		if slices.Contains(after.Recipients, partner) { // Otherwise nothing more reaches it, and it keeps what it has.
			items.recipients = append(items.recipients, sharing.Recipient{Kind: sharing.Partner, Country: partner})
		}
	}
	for _, grant := range slices.Concat(before.Policy.Grants, after.Policy.Grants) {
		if grant.To.Kind != sharing.Authority {
			continue
		}
		service := c.Access.RecipientOf(grant.To.Authority)
		items.recipients = watchlist.AppendMissing(items.recipients, service)
	}
	if before.Rules == after.Rules {
		return items
	}
	forecastUnder := func(rules watchlist.SearchRules) func(*watchlist.Entry) watchlist.AlertForecast {
		return c.Node.Matcher.ForecastAlertsUnder(func(m *matcher.Config) { m.Rules = func() watchlist.SearchRules { return rules } })
	}
	items.forecastBefore, items.forecastAfter = forecastUnder(before.Rules), forecastUnder(after.Rules)
	return items
}

func (c *itemComparison) countAll(ctx context.Context) error {
	isWritten := map[watchlist.EntryID]bool{}
	for e, err := range c.set.Entries {
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		isWritten[cmp.Or(e.Before, e.After).ID] = true
		c.compareEntries(e)
	}
	for r, err := range c.set.Reports {
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		isWritten[watchlist.EntryID(cmp.Or(r.Before, r.After).ID)] = true
		c.compareReports(r)
	}
	before, after := &c.set.Before, &c.set.After
	sharesAlike := reflect.DeepEqual(before.Policy.Grants, after.Policy.Grants) &&
		reflect.DeepEqual(before.Policy.Caveats, after.Policy.Caveats) && slices.Equal(before.Partners, after.Partners)
	if sharesAlike && before.Rules == after.Rules {
		return nil
	}
	return c.compareUnwritten(ctx, isWritten)
}

func (c *itemComparison) compareUnwritten(ctx context.Context, isWritten map[watchlist.EntryID]bool) error {
	if err := c.compareUnwrittenEntries(ctx, isWritten); err != nil {
		return err
	}
	for after := watchlist.ReportID(""); ctx.Err() == nil; {
		page, next, err := c.Node.Registry.Reports(after, itemsPerPage, c.isInForce)
		for _, r := range page {
			if !isWritten[watchlist.EntryID(r.ID)] {
				c.compareReports(registry.ChangePair[watchlist.ReportedDocument]{Before: r, After: r})
			}
		}
		if err != nil || next == "" {
			return err
		}
		after = next
	}
	return ctx.Err()
}

// compareUnwrittenEntries reads the entries only if the search rules change.
func (c *itemComparison) compareUnwrittenEntries(ctx context.Context, isWritten map[watchlist.EntryID]bool) error {
	for like, err := range c.Node.Listing.EachSample(c.now, c.Node.Registry.FindEntry) {
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		ids := slices.DeleteFunc(listing.ListIDs(like.Rows), func(id watchlist.EntryID) bool { return isWritten[id] })
		c.compareSharing(ids, like.Entry, like.Entry)
	}
	if c.forecastBefore == nil {
		return nil
	}
	for e, err := range c.Node.Registry.EachEntry(ctx, c.isActive) {
		if err != nil {
			return err
		}
		if !isWritten[e.ID] {
			c.compareForecasts(e)
		}
	}
	return nil
}

func (c *itemComparison) isActive(e *watchlist.Entry) bool {
	return e != nil && e.EffectiveStatus(c.now) == watchlist.StatusActive
}

func (c *itemComparison) isInForce(r *watchlist.ReportedDocument) bool {
	return r != nil && !r.Ended(c.now)
}

// compareStanding counts an item that is erased, or that leaves or enters the list. It reports whether the item stays in force.
func (c *itemComparison) compareStanding(id watchlist.EntryID, wasInForce, isInForce, isDeleted bool) bool {
	switch {
	case isDeleted && id.Origin() == c.own:
		c.countItem(erased, id, "")
		c.isIrreversible = true
	case wasInForce && !isInForce:
		c.countItem(unlisted, id, "")
	case isInForce && !wasInForce:
		c.countItem(listed, id, "")
	}
	return wasInForce && isInForce
}

func (c *itemComparison) compareEntries(e registry.ChangePair[watchlist.Entry]) {
	id := cmp.Or(e.Before, e.After).ID
	if e.Before != nil && e.After != nil && (e.Before.Status != e.After.Status || e.Before.End != e.After.End) {
		c.items[access.StopPlace{Entry: id}] = true // Somebody may be held on an entry that is suspended, or has run out.
	}
	if !c.compareStanding(id, c.isActive(e.Before), c.isActive(e.After), e.After == nil) {
		return
	}
	if e.Before.Action != e.After.Action {
		c.countItem(otherAction, id, "")
	}
	if lifecycle.Contradicts(e.After, e.Before) {
		c.countItem(corrected, id, "")
	}
	c.compareSharing([]watchlist.EntryID{id}, e.Before, e.After)
	if c.forecastBefore != nil {
		c.compareForecasts(e.After)
	}
}

// compareSharing counts what the recipients lose of some entries that are all shared like the given one.
func (c *itemComparison) compareSharing(ids []watchlist.EntryID, before, after *watchlist.Entry) {
	for _, to := range c.recipients {
		c.compareViews(ids, to, sharing.Decide(&c.set.Before.Policy, to, before), sharing.Decide(&c.set.After.Policy, to, after))
	}
}

func (c *itemComparison) compareReports(r registry.ChangePair[watchlist.ReportedDocument]) {
	id := watchlist.EntryID(cmp.Or(r.Before, r.After).ID)
	if !c.compareStanding(id, c.isInForce(r.Before), c.isInForce(r.After), r.After == nil) {
		return
	}
	for _, to := range c.recipients {
		before, after := sharing.DecideReport(&c.set.Before.Policy, to, r.Before), sharing.DecideReport(&c.set.After.Policy, to, r.After)
		c.compareViews([]watchlist.EntryID{id}, to, before, after)
	}
}

func (c *itemComparison) compareViews(ids []watchlist.EntryID, to sharing.Recipient, before, after sharing.View) {
	if to.Kind == sharing.Partner && !slices.Contains(c.set.After.Partners, to.Country) {
		after = sharing.View{} // The list is taken back from a former partner.
	}
	switch {
	case before.Groups&^after.Groups == 0:
	case to.Kind == sharing.Partner && !after.Shared():
		for _, id := range ids {
			c.countItem(unshared, id, to.Country)
		}
	default: // Another service's officers still get the lead.
		c.count(narrowed, cmp.Or(to.Authority, string(to.Country)), len(ids))
	}
}

func (c *itemComparison) compareForecasts(e *watchlist.Entry) {
	c.countForecast(c.forecastBefore(e), c.forecastAfter(e))
	endsMinors := c.set.Before.Rules.MinorsFPIR > 0 && c.set.After.Rules.MinorsFPIR == 0
	if endsMinors && e.Minor(c.now) && len(e.Faces) > 0 {
		c.count(faceless, "", 1)
	}
}

// countForecast counts an entry that ceases or begins to raise a lead by its name and birth.
func (t *tally) countForecast(before, after watchlist.AlertForecast) {
	switch wasSilent, isSilent := isSilent(before), isSilent(after); {
	case isSilent && !wasSilent:
		t.count(silenced, "", 1)
	case wasSilent && !isSilent:
		t.count(alerting, "", 1)
	}
}

func isSilent(f watchlist.AlertForecast) bool {
	return (f.When == watchlist.AlertsNever || f.When == watchlist.AlertsWithDocument) && !f.AsNamesake
}
