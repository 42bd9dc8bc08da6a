package list

import (
	"cmp"
	"context"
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
	if p.Case != "" || p.Batch != "" || p.Own {
		filters = append(filters, p.Case, p.Batch, strconv.FormatBool(p.Own))
	}
	cur, err := request.ParseCursor(p.Cursor, filters...)
	if err != nil {
		return nil, err
	}
	t, err := h.openTable(ctx, &p)
	if err != nil {
		return nil, err
	}
	found, next, err := takePage(t.eachEntry(ctx, nil, cur.After), cmp.Or(p.Limit, request.DefaultPage), nil)
	if err != nil {
		return nil, err
	}
	out := gen.ListEntries200JSONResponse{Items: t.summarise(found)}
	out.Next = cur.Next(string(next))
	return out, nil
}

// summarise converts entries for a list and names them in the audit event.
func (t *table) summarise(found []*watchlist.Entry) []client.EntrySummary {
	c, v, now := t.call, t.visibility, t.Now()
	forecasts := access.NewForecasts(t.Node.Matcher, v, now)
	out := make([]client.EntrySummary, len(found))
	for i, e := range found {
		part, limited := v.LimitEntry(c, e)
		out[i] = wire.SummaryOut(part, now)
		out[i].Limited, out[i].Source = limited, wire.SourceOut(part.Source)
		f := forecasts.ForEntry(e)
		out[i].Alerts, out[i].Indistinct, out[i].Displaced = client.AlertCondition(f.When), len(f.ToAdd) > 0, f.Displaced
		out[i].ReliesOnWord, out[i].AsNamesake = f.ReliesOnWord, f.AsNamesake
		if v.GroupsOf(e).Has(sharing.Identity) {
			out[i].PersonId, out[i].ListedAgain = string(e.PersonID()), t.isListedAgain(t.Node.Listing.FindRow(e.ID))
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
	out.ToAdd = watchlist.Map(f.ToAdd, wire.SettleOut)
	if v.GroupsOf(e).Has(sharing.Identity) {
		if out.OtherWarrants, err = h.Warrants.listOthers(c, e); err != nil {
			return nil, err
		}
	}
	out.Disclosed, err = h.listDisclosed(e, v.GroupsOf(e))
	return gen.GetEntry200JSONResponse(out), err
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
