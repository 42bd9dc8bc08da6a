package hits

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// Overview shows owners what their entries do to travellers, here and in partner countries. Notes may be nil.
type Overview struct {
	*request.Env
	Access        *access.Filter
	Records       *access.Records
	Adjudications backend.AdjudicationReader
	Notes         backend.AlertNotes
}

// ListStops lists who waits or is held on the entries of the caller's service.
func (h *Overview) ListStops(ctx context.Context, req gen.ListStopsRequestObject) (gen.ListStopsResponseObject, error) {
	c, now := request.CallOf(ctx), h.Now().UnixMilli()
	v, err := h.Access.BeginRead(ctx, false, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	owner, err := h.Access.Owner(c)
	if err != nil {
		return nil, err
	}
	stops, err := h.collectStops(now)
	if err != nil {
		return nil, err
	}
	out := gen.ListStops200JSONResponse{Items: []gen.Stop{}}
	for _, stop := range stops {
		e := h.Records.FindAlert(&watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: watchlist.EntryID(stop.EntryId)}}).Entry
		if e == nil || !h.Access.SameOwner(e.Origin, owner) || e.Status == watchlist.StatusWithdrawn || !isAskedFor(e, req.Params.EntryId) {
			continue
		}
		if country := watchlist.AdjudicationID(stop.Id).Origin(); country != owner.Country {
			stop.Partner = string(country)
			if !e.Action.NeedsTwo() && stop.Measure == "" {
				continue // Nobody is held on such a hit.
			}
		}
		stop.EntryId, stop.EntryName = string(e.ID), access.VisibleName(v, e)
		stop.Task = stop.Task && lifecycle.AwaitsOwner(stop.At.UnixMilli(), e, now)
		c.RecordSubject(e.ID, false)
		out.Items = append(out.Items, stop)
	}
	slices.SortFunc(out.Items, func(a, b gen.Stop) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.Id, b.Id)) })
	return out, nil
}

// collectStops returns the stops on all entries. Each arrest is marked as a task.
func (h *Overview) collectStops(now int64) (map[watchlist.AdjudicationID]gen.Stop, error) {
	stops := map[watchlist.AdjudicationID]gen.Stop{}
	add := func(x watchlist.Arrest, held, isArrest bool) {
		stops[x.Record] = gen.Stop{
			Id: string(x.Record), EntryId: string(x.Entry), Post: x.Post, At: wire.TimeAt(x.At), Measure: gen.Measure(x.Measure),
			Held: held, Task: isArrest,
		}
	}
	reports, err := h.listReceivedReports()
	if err != nil {
		return nil, err
	}
	for _, r := range reports {
		if isStopped, held := lifecycle.JudgeReport(&r, now); isStopped {
			add(watchlist.Arrest{Entry: r.Entry, Record: r.ID, Post: r.Post, Measure: r.Measure, At: r.At}, held, false)
		}
	}
	if h.Notes != nil {
		arrests, err := h.Notes.Arrests("")
		if err != nil {
			return nil, err
		}
		for _, arrest := range arrests {
			add(arrest, true, true)
		}
	}
	records, err := h.Adjudications.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt32,
	})
	for i := range records {
		if a := &records[i]; lifecycle.KeepsTraveller(a) {
			stop, isArrest := lifecycle.FindArrest(a)
			stop.At = cmp.Or(stop.At, a.ChangedAt)
			add(stop, lifecycle.IsHeld(a), isArrest)
		}
	}
	return stops, err
}

// listReceivedReports returns what partners have reported on this country's entries.
func (h *Overview) listReceivedReports() ([]watchlist.HitReport, error) {
	own, err := h.Access.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	all, err := h.Adjudications.HitReports()
	return slices.DeleteFunc(slices.Clone(all), func(r watchlist.HitReport) bool { return r.ID.Origin() == own.Country }), err
}

// ListClearances lists the clearances on the entries that the caller may read.
func (h *Overview) ListClearances(ctx context.Context, req gen.ListClearancesRequestObject) (gen.ListClearancesResponseObject, error) {
	c, now := request.CallOf(ctx), h.Now().UnixMilli()
	v, err := h.Access.BeginRead(ctx, false, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	clearances, posts, err := h.collectClearances(watchlist.EntryID(req.Params.EntryId))
	if err != nil {
		return nil, err
	}
	out := gen.ListClearances200JSONResponse{Items: []gen.ListedClearance{}}
	for _, x := range clearances {
		e, err := h.Access.FindEntry(x.Entry)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		if err != nil || x.Until <= now || !isAskedFor(e, req.Params.EntryId) || !v.GroupsOf(e).Has(access.GroupsToClear) {
			continue
		}
		item := gen.ListedClearance{
			Id: string(x.Adjudication), EntryId: string(e.ID), EntryName: access.VisibleName(v, e), Post: posts[x.Adjudication],
			At: wire.TimeAt(x.At), Until: wire.TimeAt(x.Until), By: cmp.Or(h.Records.FindLogin(x.By), x.By), Reason: x.Reason,
			MisusedIdentity: x.Misused, Barred: lifecycle.IsBarred(&x, e, now),
		}
		if len(x.Marks) == 0 {
			item.Partner = string(x.Adjudication.Origin())
		}
		c.RecordSubject(e.ID, false)
		out.Items = append(out.Items, item)
	}
	slices.SortStableFunc(out.Items, func(a, b gen.ListedClearance) int { return b.At.Compare(a.At) })
	return out, nil
}

// collectClearances returns this country's clearances on an entry, or on all for "", and the post of each. It adds those that
// partners have reported, which have no marks.
func (h *Overview) collectClearances(
	entry watchlist.EntryID,
) (clearances []watchlist.Clearance, posts map[watchlist.AdjudicationID]string, err error) {
	if h.Notes == nil {
		return nil, nil, nil
	}
	clearances, err = h.Notes.Clearances(entry)
	if err != nil {
		return nil, nil, err
	}
	posts = map[watchlist.AdjudicationID]string{}
	for _, x := range clearances {
		a, err := h.Adjudications.Adjudication(x.Adjudication)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, nil, err
		}
		posts[x.Adjudication] = a.Encounter.Post
	}
	reports, err := h.listReceivedReports()
	for _, r := range reports {
		if r.ClearedUntil != 0 {
			clearances = append(clearances, watchlist.Clearance{
				Adjudication: r.ID, Entry: r.Entry, By: r.Officer, At: r.At, Until: r.ClearedUntil,
			})
			posts[r.ID] = r.Post
		}
	}
	return clearances, posts, err
}

func isAskedFor(e *watchlist.Entry, id string) bool { return id == "" || id == string(e.ID) }
