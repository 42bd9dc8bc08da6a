package stop

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"iter"
	"math"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// ClearanceLister lists the clearances of travellers, here and in partner countries.
type ClearanceLister struct {
	*request.Env
	Access  *access.Filter
	Records *access.Records
	Audit   *request.Recorder
}

// ListClearances lists the clearances on the entries that the caller may read, the newest first.
func (h *ClearanceLister) ListClearances(
	ctx context.Context, req gen.ListClearancesRequestObject,
) (gen.ListClearancesResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	v, err := h.Access.BeginRead(ctx, false, p.MinIndex)
	if err != nil {
		return nil, err
	}
	p.Limit = cmp.Or(p.Limit, math.MaxInt32)
	out := gen.ListClearances200JSONResponse{Items: []client.ListedClearance{}}
	items, errItems := h.list(c, v, &p)
	out.Items = append(out.Items, items[:min(len(items), p.Limit)]...)
	out.More = len(items) > p.Limit
	encoded, err := json.Marshal(out)
	if err := errors.Join(errItems, err); err != nil {
		return nil, err
	}
	out.Version = watchlist.Digest(encoded)[:24]
	if out.Version == p.Seen {
		out.Items, c.Event.Kind = out.Items[:0], "" // Nothing is disclosed.
		return out, nil
	}
	return out, h.auditClearances(ctx, out.Items)
}

// list returns the clearances that a request asks for, the newest first. It has more than the limit if there are more.
func (h *ClearanceLister) list(c *request.Call, v access.Visibility, p *client.ListClearancesParams) ([]client.ListedClearance, error) {
	entry := watchlist.EntryID(p.EntryId)
	own, errOwn := h.selectClearances(v, p, h.readOwnClearances(entry))
	reported, errReported := h.selectClearances(v, p, h.readReportedClearances(entry))
	items := slices.Concat(own, reported)
	slices.SortStableFunc(items, func(a, b client.ListedClearance) int { return b.At.Compare(a.At) })
	for i := range items {
		if !account.Allowed(c.Caller.Principal, account.EntriesRead) {
			items[i].EntryName = ""
		}
	}
	return items, errors.Join(errOwn, errReported)
}

// auditClearances names each listed entry once in the audit log, in as many events as that takes.
func (h *ClearanceLister) auditClearances(ctx context.Context, items []client.ListedClearance) error {
	c := request.CallOf(ctx)
	entries := wire.Map(items, func(x client.ListedClearance) watchlist.EntryID { return watchlist.EntryID(x.EntryId) })
	slices.Sort(entries)
	entries = slices.Compact(entries)
	for ; len(entries) > request.MaxAudited; entries = entries[request.MaxAudited:] {
		part := c.Fork(c.Event)
		part.Event.Entries = entries[:request.MaxAudited]
		if err := h.Audit.Record(ctx, part, "ok"); err != nil {
			return err
		}
	}
	c.Event.Entries = entries
	return nil
}

// placedClearance is a clearance with the post that a partner has reported for it. A partner's clearance has no marks.
type placedClearance struct {
	watchlist.Clearance
	post string
}

// readOwnClearances iterates over this country's clearances on an entry, or on all for "", the newest first.
func (h *ClearanceLister) readOwnClearances(entry watchlist.EntryID) iter.Seq2[placedClearance, error] {
	return func(yield func(placedClearance, error) bool) {
		if entry == "" {
			h.Node.Registry.NewestClearances()(func(x watchlist.Clearance, err error) bool {
				return yield(placedClearance{Clearance: x}, err)
			})
			return
		}
		list, err := h.Node.Registry.Clearances(entry)
		if err != nil {
			yield(placedClearance{}, err)
			return
		}
		slices.SortStableFunc(list, func(a, b watchlist.Clearance) int { return cmp.Compare(b.At, a.At) })
		for _, x := range list {
			if !yield(placedClearance{Clearance: x}, nil) {
				return
			}
		}
	}
}

// readReportedClearances is readOwnClearances for those that partners have reported.
func (h *ClearanceLister) readReportedClearances(entry watchlist.EntryID) iter.Seq2[placedClearance, error] {
	reports := h.Node.Registry.ClearingReports()
	if entry != "" {
		reports = h.Node.Registry.ReportsOn(entry)
	}
	return func(yield func(placedClearance, error) bool) {
		own := h.Node.Cluster.Origin()
		for r, err := range reports {
			if err == nil && r.ID.Origin() == own.Country {
				continue
			}
			x := watchlist.Clearance{Adjudication: r.ID, Entry: r.Entry, By: r.Officer, At: r.At, Until: r.ClearedUntil}
			if !yield(placedClearance{x, r.Post}, err) {
				return
			}
		}
	}
}

// selectClearances converts the clearances that a request asks for and its caller may see, up to one more than its limit.
func (h *ClearanceLister) selectClearances(
	v access.Visibility, p *client.ListClearancesParams, clearances iter.Seq2[placedClearance, error],
) (items []client.ListedClearance, _ error) {
	now := h.Now().UnixMilli()
	for x, err := range clearances {
		if err != nil || len(items) > p.Limit {
			return items, err
		}
		isAskedFor := (p.EntryId == "" || p.EntryId == string(x.Entry)) && (p.Origin == "" || p.Origin == string(x.Entry.Origin()))
		if !isAskedFor || x.Until <= now {
			continue
		}
		e, err := h.Access.FindEntry(x.Entry)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		if err != nil || !v.GroupsOf(e).Has(access.GroupsToClear) {
			continue
		}
		item, err := h.describeClearance(v, &x, e)
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, nil
}

func (h *ClearanceLister) describeClearance(v access.Visibility, x *placedClearance, e *watchlist.Entry) (client.ListedClearance, error) {
	item := client.ListedClearance{
		Id: string(x.Adjudication), EntryId: string(e.ID), EntryName: access.VisibleName(v, e), Post: x.post,
		At: wire.TimeAt(x.At), Until: wire.TimeAt(x.Until), By: cmp.Or(h.Records.FindLogin(x.By), x.By), Reason: x.Reason,
		Grounds:         wire.OptionalList(wire.CastAll[client.Ground](x.Grounds)),
		MisusedIdentity: x.Misused, Unconfirmed: x.Unconfirmed, Barred: lifecycle.IsBarred(&x.Clearance, e, h.Now().UnixMilli()),
	}
	if len(x.Marks) == 0 {
		item.Partner = string(x.Adjudication.Origin())
		return item, nil
	}
	a, err := h.Node.Records.Adjudication(x.Adjudication)
	if errors.Is(err, watchlist.ErrNotFound) {
		return item, nil
	}
	item.Post = a.Encounter.Post
	return item, err
}
