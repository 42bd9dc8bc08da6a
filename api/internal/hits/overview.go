package hits

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// Overview shows owners what their entries do to travellers, here and in partner countries. Notes and Tasks may be nil.
type Overview struct {
	*request.Env
	Access        *access.Filter
	Records       *access.Records
	Adjudications backend.AdjudicationReader
	Notes         backend.AlertNotes
	Tasks         backend.OwnerTasks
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
