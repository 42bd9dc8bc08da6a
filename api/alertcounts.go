package api

import (
	"context"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// AlertCounter counts the active entries by when they alert.
type AlertCounter interface {
	// Latest answers quickly: with the present counts of a short list, and the last counts of a long one.
	Latest() AlertCensus
	// Count reads the whole list now. Entries last written at or before unchangedSince, in Unix milliseconds, count as Unchanged.
	Count(ctx context.Context, unchangedSince int64) (AlertCensus, error)
}

// AlertCensus is one count of the active entries. It is only read once it is complete.
type AlertCensus struct {
	// At is when the count began, in Unix milliseconds, and 0 before the first count.
	At     int64
	Groups map[AlertGroup]AlertTally
}

// AlertGroup is what the entries of one tally have in common. Canaries are no group: a count that left them out would give them away.
type AlertGroup struct {
	Owner watchlist.Origin
	// Public entries were imported from another service's list. Discreet entries ask for a discreet check.
	Public, Discreet, Unchanged bool
}

// AlertTally counts entries by their condition.
type AlertTally struct {
	Always, AfterQuestion, WithDocument, Never int
	// Displaced counts those of them that partners' entries and public lists have moved to a worse condition.
	Displaced int
	// LastChange is when one of them was last written, in Unix milliseconds.
	LastChange int64
}

// Add counts one entry.
func (t *AlertTally) Add(e *watchlist.Entry, f watchlist.AlertForecast) {
	switch f.When {
	case watchlist.AlertsAlways:
		t.Always++
	case watchlist.AlertsAfterQuestion:
		t.AfterQuestion++
	case watchlist.AlertsWithDocument:
		t.WithDocument++
	case watchlist.AlertsNever:
		t.Never++
	}
	if f.Displaced {
		t.Displaced++
	}
	t.LastChange = max(t.LastChange, e.UpdatedAt)
}

func addTally(sum *gen.AlertTally, t AlertTally) {
	sum.Always += t.Always
	sum.AfterQuestion += t.AfterQuestion
	sum.WithDocument += t.WithDocument
	sum.Never += t.Never
}

// sumCensus adds up the groups that a reader may know of. It returns the zero value before the first count, which an answer leaves out.
func sumCensus(c AlertCensus, own watchlist.Country, reader visibility) (out gen.AlertCounts) {
	if c.At == 0 {
		return out
	}
	out.CountedAt = timeAt(c.At)
	for group, t := range c.Groups {
		switch {
		case !reader.seesAllOf(group.Owner):
		case group.Owner.Country != own:
			addTally(&out.Partners, t)
		case group.Public:
			addTally(&out.PublicLists, t)
		default:
			addTally(&out.Own, t)
			out.Displaced, out.LastChange = out.Displaced+t.Displaced, max(out.LastChange, t.LastChange)
			if group.Unchanged {
				addTally(&out.Unchanged, t)
			}
		}
	}
	return out
}

// seesAllOf reports whether the rules show the reader every active entry of an owner in full, whatever its category and caveats.
// The answer depends on the rules alone, so it tells nothing about the entries that the owner has.
func (v visibility) seesAllOf(owner watchlist.Origin) bool {
	if v.rules == nil {
		return true
	}
	// An entry without a category fits only the grants that hold for every category.
	e := watchlist.Entry{Origin: owner, Status: watchlist.StatusActive}
	e.Caveats = mapAll(v.rules.Caveats, func(r sharing.CaveatRule) string { return r.Caveat })
	return v.groupsOf(&e).Has(sharing.All)
}

// CountAlerts counts the active entries by when they alert, now.
func (s *service) CountAlerts(ctx context.Context, req gen.CountAlertsRequestObject) (gen.CountAlertsResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.CountAlertsParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	own, err := s.deps.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	census := AlertCensus{At: s.opt.Now().UnixMilli()}
	if s.deps.AlertCounts != nil {
		if census, err = s.deps.AlertCounts.Count(ctx, req.Params.UnchangedSince); err != nil {
			return nil, err
		}
	}
	return gen.CountAlerts200JSONResponse(sumCensus(census, own.Country, v)), nil
}
