package list

import (
	"cmp"
	"context"
	"errors"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Reader lists, finds and exports entries.
type Reader struct {
	*request.Env
	Access   *access.Filter
	Receipts *access.Receipts
	Warrants *Warrants
	Records  *access.Records
}

// ListEntries lists entries page by page.
func (h *Reader) ListEntries(ctx context.Context, req gen.ListEntriesRequestObject) (gen.ListEntriesResponseObject, error) {
	p := req.Params
	if p.Since != "" {
		changes, err := h.readChanges(ctx, &p)
		return gen.ListEntries200JSONResponse{Items: []client.EntrySummary{}, Changes: changes}, err
	}
	if p.Sort != "" || p.Offset > 0 || p.Origin != "" || p.PerPerson {
		page, err := h.listSorted(ctx, &p)
		return gen.ListEntries200JSONResponse(page), err
	}
	filters := []string{"entries", string(p.Status), string(p.Category), strconv.Itoa(p.EndingWithin), strconv.Itoa(p.ReviewWithin)}
	if p.Indistinct {
		filters = append(filters, codeIndistinct)
	}
	if p.Displaced {
		filters = append(filters, "displaced")
	}
	if p.Source != "" {
		filters = append(filters, string(p.Source))
	}
	cur, err := request.ParseCursor(p.Cursor, filters...)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.BeginRead(ctx, p.Consistency != request.LocalRead, p.MinIndex)
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(p.Limit, request.DefaultPage)
	keep := h.filterByDueDate(request.CallOf(ctx),
		v.NarrowFilter(h.filterByKind(p.Status, p.Category), sharing.Core), p.EndingWithin, p.ReviewWithin)
	keep = h.filterBySource(request.CallOf(ctx), keep, string(p.Source))
	filter := listFilter{p.Status, p.Category, p.EndingWithin, p.ReviewWithin}
	keep = access.NewForecasts(h.Node.Matcher, v, h.Now()).NarrowFilter(keep, p.Indistinct, p.Displaced)
	found, next, err := h.readPage(watchlist.EntryID(cur.After), limit, filter, keep)
	if err != nil {
		return nil, err
	}
	out := gen.ListEntries200JSONResponse{Items: h.summarise(ctx, v, found)}
	out.Next = cur.Next(string(next))
	return out, nil
}

// filterByKind returns a filter by status and category. "" lets everything through.
func (h *Reader) filterByKind(status client.EntryStatus, category client.Category) func(*watchlist.Entry) bool {
	now := h.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return (status == "" || e.EffectiveStatus(now) == watchlist.Status(status)) &&
			(category == "" || e.Category == watchlist.Category(category))
	}
}

// filterByDueDate narrows a filter to the reader's own entries whose end or review is due within so many days. 0 is no bound.
func (h *Reader) filterByDueDate(c *request.Call, keep func(*watchlist.Entry) bool, ending, review int) func(*watchlist.Entry) bool {
	if ending+review == 0 {
		return keep
	}
	origin := h.Access.Owner(c)
	now := h.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return h.Access.SameOwner(e.Origin, origin) && keep(e) &&
			(ending == 0 || e.EndsWithin(ending, now)) && (review == 0 || e.ReviewWithin(review, now))
	}
}

// summarise converts entries for a list and names them in the audit event.
func (h *Reader) summarise(ctx context.Context, v access.Visibility, found []*watchlist.Entry) []client.EntrySummary {
	c, now, forecasts := request.CallOf(ctx), h.Now(), access.NewForecasts(h.Node.Matcher, v, h.Now())
	out := make([]client.EntrySummary, len(found))
	for i, e := range found {
		part, limited := v.LimitEntry(c, e)
		out[i] = wire.SummaryOut(part, now)
		out[i].Limited, out[i].Source = limited, wire.SourceOut(part.Source)
		f := forecasts.ForEntry(e)
		out[i].Alerts, out[i].Indistinct, out[i].Displaced = client.AlertCondition(f.When), len(f.ToAdd) > 0, f.Displaced
		out[i].ReliesOnWord, out[i].AsNamesake = f.ReliesOnWord, f.AsNamesake
		if v.GroupsOf(e).Has(sharing.Identity) {
			out[i].PersonId = string(e.PersonID())
		}
		c.Event.Entries = append(c.Event.Entries, e.ID)
	}
	return out
}

// GetEntry reads one entry.
func (h *Reader) GetEntry(ctx context.Context, req gen.GetEntryRequestObject) (gen.GetEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	v, err := h.Access.RequireVisible(c, e, sharing.Core)
	if err != nil {
		return nil, err
	}
	part, limited := v.LimitEntry(c, e)
	c.Headers["ETag"] = request.FormatETag(e.Revision)
	out := wire.EntryOut(part, h.Now())
	f := access.NewForecasts(h.Node.Matcher, v, h.Now()).ForEntry(e)
	out.Limited, out.Alerts, out.Displaced = limited, client.AlertCondition(f.When), f.Displaced
	out.ReliesOnWord, out.AsNamesake, out.ByFace = f.ReliesOnWord, f.AsNamesake, string(f.ByFace)
	out.ToAdd = wire.MapOrNil(f.ToAdd, wire.SettleOut)
	if v.GroupsOf(e).Has(sharing.Identity) {
		if out.OtherWarrants, err = h.Warrants.listOthers(c, e); err != nil {
			return nil, err
		}
	}
	if out.Disclosed, err = h.listDisclosed(e, v.GroupsOf(e)); err != nil {
		return nil, err
	}
	return gen.GetEntry200JSONResponse(out), nil
}

// findBatch is how many ids are asked of the EntryFinder at a time.
const findBatch = 1024

// listFilter is the part of a list's filter that an EntryFinder can apply. Zero values let everything through.
type listFilter struct {
	status         client.EntryStatus
	category       client.Category
	ending, review int
}

// readPage is EntryReader.Entries, but reads no entry that f rules out. keep must include f.
func (h *Reader) readPage(
	after watchlist.EntryID, limit int, f listFilter, keep func(*watchlist.Entry) bool,
) (page []*watchlist.Entry, next watchlist.EntryID, err error) {
	if f == (listFilter{}) {
		return h.Node.Registry.Entries(after, limit, keep)
	}
	hasKind, now := h.filterByKind(f.status, f.category), h.Now().UnixMilli()
	mayPass := func(e *watchlist.Entry) bool {
		return hasKind(e) && (f.ending == 0 || e.EndsWithin(f.ending, now)) && (f.review == 0 || e.ReviewWithin(f.review, now))
	}
	for {
		ids := h.Node.Listing.Find(after, findBatch, mayPass)
		for _, id := range ids {
			if len(page) == limit {
				return page, after, nil
			}
			e, err := h.Node.Registry.Entry(id)
			if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return nil, "", err
			}
			if after = id; err == nil && keep(e) {
				page = append(page, e)
			}
		}
		if len(ids) < findBatch {
			return page, "", nil
		}
	}
}

// filterBySource narrows a filter down to the caller's own entries that came from a format and are not withdrawn. An empty
// format leaves it as it is.
func (h *Reader) filterBySource(c *request.Call, keep func(*watchlist.Entry) bool, format string) func(*watchlist.Entry) bool {
	if format == "" {
		return keep
	}
	origin := h.Access.Owner(c)
	return func(e *watchlist.Entry) bool {
		return e.Source.Format == format && h.Access.SameOwner(e.Origin, origin) && e.Status != watchlist.StatusWithdrawn && keep(e)
	}
}

// listDisclosed converts what the owner of a partner's entry has disclosed, as far as the reader may see those fields.
func (h *Reader) listDisclosed(e *watchlist.Entry, seen sharing.Groups) ([]client.DisclosedPart, error) {
	parts, err := h.Node.Partners.Disclosed(e.ID)
	if err != nil {
		return nil, err
	}
	var out []client.DisclosedPart
	for _, p := range parts {
		if !seen.Has(p.Group) {
			continue
		}
		x := p.Entry.Clone()
		x.Origin, x.Status, x.Category, x.Action, x.Caveats, x.Specimen = e.Origin, e.Status, e.Category, e.Action, e.Caveats, e.Specimen
		x.Issued, x.ReviewBy, x.Warnings, x.Contact = e.Issued, e.ReviewBy, e.Warnings, e.Contact
		out = append(out, client.DisclosedPart{
			Group: wire.GroupWords[p.Group], Revision: int64(x.Revision), ReceivedAt: wire.TimeAt(p.At), Entry: wire.EntryOut(x, h.Now()),
		})
	}
	return out, nil
}
