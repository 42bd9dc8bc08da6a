package preview

import (
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/internal/backend"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// itemsPerPage is how many items are read at a time.
const itemsPerPage = 256

// plan counts the effects of one change.
type plan func(context.Context, *tally) error

// Planner makes the plans of changes to the list, and of removals.
type Planner struct {
	Access  *access.Filter
	Reports backend.ReportReader
	Eraser  backend.CompleteEraser
	// ForecastUnder returns a function that says when an entry would alert under the given rules.
	ForecastUnder func(watchlist.SearchRules) (func(*watchlist.Entry) watchlist.AlertForecast, error)
	RuleChanges   func() ([]watchlist.RuleChange, error)
	ReadPolicy    func(context.Context, *gen.SharingPolicy) (sharing.Policy, error)
	// VisitSetChange shows what one page of a change of many entries would write, and returns where the next page begins.
	VisitSetChange func(*request.Call, *gen.SetChange, func(before, after *watchlist.Entry)) (string, error)
	// FindBatchToUndo returns the stored id of the caller's batch of a name.
	FindBatchToUndo func(c *request.Call, name string, ofReports bool) (watchlist.BatchID, error)
}

// compareAll compares the whole list under the two policies.
func (p *Planner) compareAll(ctx context.Context, t *tally) error {
	for e, err := range request.WalkEntries(ctx, p.Access.Entries, t.isActive) {
		if err != nil {
			return err
		}
		t.compareEntries(e, e)
	}
	for after := watchlist.ReportID(""); ctx.Err() == nil; {
		page, next, err := p.Reports.Reports(after, itemsPerPage, func(r *watchlist.ReportedDocument) bool { return !r.Ended(t.now) })
		for _, r := range page {
			t.compareReports(r, r)
		}
		if err != nil || next == "" {
			return err
		}
		after = next
	}
	return ctx.Err()
}

func (p *Planner) planPolicy(in *gen.SharingPolicy) plan {
	return func(ctx context.Context, t *tally) error {
		next, err := p.ReadPolicy(ctx, in)
		if err != nil {
			return err
		}
		t.after = &next
		for _, grant := range slices.Concat(t.before.Grants, next.Grants) {
			if grant.To.Kind != sharing.Authority {
				continue
			}
			service, err := p.Access.RecipientOf(grant.To.Authority)
			if err != nil {
				return err
			}
			if !slices.Contains(t.recipients, service) {
				t.recipients = append(t.recipients, service)
			}
		}
		return p.compareAll(ctx, t)
	}
}

func (p *Planner) planPartnerRemoval(country string, takesBack bool) plan {
	return func(ctx context.Context, t *tally) error {
		partner := sharing.Recipient{Kind: sharing.Partner, Country: watchlist.Country(country)}
		if !slices.Contains(t.recipients, partner) {
			return nil
		}
		t.isIrreversible = true
		t.cutsOff = func(stop access.StopPlace) bool { return stop.Involves(country) }
		t.after = &sharing.Policy{Terms: []sharing.Terms{{Partner: partner.Country, Paused: true}}}
		t.recipients = nil
		if takesBack {
			t.recipients = []sharing.Recipient{partner}
		}
		return p.compareAll(ctx, t)
	}
}

// planRefusal is for a partner's entry or reported document.
func (p *Planner) planRefusal(id watchlist.EntryID) plan {
	return func(_ context.Context, t *tally) error {
		e, errEntry := p.Access.Entries.Entry(id)
		if errEntry == nil {
			t.compareEntries(e, nil)
		}
		r, errReport := p.Reports.Report(watchlist.ReportID(id))
		if errReport == nil {
			t.compareReports(r, nil)
		}
		return errors.Join(dropNotFound(errEntry), dropNotFound(errReport))
	}
}

// planLockout is for the removal or theft of an edge post or a member. Either name may be "".
func (p *Planner) planLockout(post, member string) plan {
	return func(_ context.Context, t *tally) error {
		var node watchlist.NodeID
		for _, m := range p.Access.Cluster.Status().Members {
			if m.Name == member || string(m.ID) == member {
				node = m.ID
			}
		}
		posts, err := p.Access.EdgePosts.EdgePosts()
		isPost := slices.ContainsFunc(posts, func(x backend.EdgePostStatus) bool { return x.Name == post && x.RemovedAt == 0 })
		if isPost || node != "" {
			t.countFinal(machine, "", 1)
			t.cutsOff = func(stop access.StopPlace) bool {
				return (isPost && stop.EdgePost == post) || (node != "" && stop.Node == node)
			}
		}
		return err
	}
}

// planRules is for the proposal of a number or, with 0, for the given rules.
func (p *Planner) planRules(number int64, next watchlist.SearchRules) plan {
	return func(ctx context.Context, t *tally) error {
		changes, err := p.RuleChanges()
		if err != nil || number > int64(len(changes)) {
			return err
		}
		if number > 0 {
			next = changes[number-1].Rules
		}
		inForce := watchlist.RulesInForce(changes)
		endsMinors := inForce.MinorsFPIR > 0 && next.MinorsFPIR == 0
		if next.TargetFPIR <= 0 || (next.TargetFPIR >= inForce.TargetFPIR && !endsMinors) {
			return nil
		}
		before, errBefore := p.ForecastUnder(inForce)
		after, errAfter := p.ForecastUnder(next)
		if err := errors.Join(errBefore, errAfter); err != nil {
			return err
		}
		for e, err := range request.WalkEntries(ctx, p.Access.Entries, t.isActive) {
			if err != nil {
				return err
			}
			if isSilent(after(e)) && !isSilent(before(e)) {
				t.count(silenced)
			}
			if endsMinors && e.Minor(t.now) && len(e.Faces) > 0 {
				t.count(faceless)
			}
		}
		return nil
	}
}

func isSilent(f watchlist.AlertForecast) bool {
	return (f.When == watchlist.AlertsNever || f.When == watchlist.AlertsWithDocument) && !f.AsNamesake
}

// planSetChange is for one page of a change of many entries, or for all from there on.
func (p *Planner) planSetChange(in gen.SetChange, isWhole bool) plan {
	return func(ctx context.Context, t *tally) error {
		for ctx.Err() == nil {
			next, err := p.VisitSetChange(request.CallOf(ctx), &in, t.compareEntries)
			if err != nil || next == "" || !isWhole {
				return err
			}
			in.After = next
		}
		return ctx.Err()
	}
}

func (p *Planner) planUndo(name string, ofReports bool) plan {
	return func(ctx context.Context, t *tally) error {
		c := request.CallOf(ctx)
		caller, errCaller := p.Access.Owner(c)
		batch, errBatch := p.FindBatchToUndo(c, name, ofReports)
		if err := errors.Join(errCaller, errBatch); err != nil {
			return err
		}
		if ofReports {
			return p.Access.Entries.VisitReportUndos(batch, func(id watchlist.ReportID, revision uint64, prior *watchlist.ReportedDocument) error {
				r, err := p.Reports.Report(id)
				if err == nil && r.Revision == revision && p.Access.SameOwner(r.Origin, caller) {
					t.compareReports(r, prior)
				}
				return errors.Join(dropNotFound(err), ctx.Err())
			})
		}
		return p.Access.Entries.VisitUndos(batch, func(id watchlist.EntryID, revision uint64, prior *watchlist.Entry) error {
			e, err := p.Access.Entries.Entry(id)
			if err == nil && e.Revision == revision && p.Access.SameOwner(e.Origin, caller) {
				t.compareEntries(e, prior)
			}
			return errors.Join(dropNotFound(err), ctx.Err())
		})
	}
}

// planErasure is for the items of some ids or, without any, for all that are due.
func (p *Planner) planErasure(ids []string) plan {
	return func(ctx context.Context, t *tally) error {
		if request.CallOf(ctx).Caller.Authority != "" {
			return nil // Only the service that runs the cluster erases.
		}
		defer func() { t.isIrreversible = len(t.counts) > 0 }()
		if len(ids) == 0 {
			return p.countDue(t)
		}
		for _, text := range slices.Compact(slices.Sorted(slices.Values(ids))) {
			id := watchlist.EntryID(text)
			e, errEntry := p.Access.Entries.Entry(id)
			r, errReport := p.Reports.Report(watchlist.ReportID(id))
			if err := errors.Join(dropNotFound(errEntry), dropNotFound(errReport)); err != nil {
				return err
			}
			hasEnded := (errEntry == nil && e.Ended(t.now)) || (errReport == nil && r.Ended(t.now))
			if hasEnded && id.Origin() == t.country {
				t.countGone(erased, id, "")
			}
		}
		return nil
	}
}

func (p *Planner) countDue(t *tally) error {
	if p.Access.Cluster.Status().Settings.Ended == 0 {
		return nil
	}
	due, err := p.Eraser.ListDue()
	for _, id := range due.Entries {
		t.countGone(erased, id, "")
	}
	for range due.Reports {
		t.count(erased)
	}
	return err
}

func dropNotFound(err error) error {
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil
	}
	return err
}
