package list

import (
	"context"
	"slices"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/index/listing"
	"vigie/node/list"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// listChangedFields names the fields in which two versions of an entry differ, for the audit log. The only value that it gives is
// the status, which says nothing of the person.
func listChangedFields(before, after *watchlist.Entry) ([]string, error) {
	all, err := wire.DiffEntries(before, after)
	out := make([]string, len(all))
	for i, d := range all {
		if out[i] = d.Field; d.Field == "status" {
			out[i] += "=" + string(after.Status)
		}
	}
	return out, err
}

// ListEntryChanges says what was changed of an entry, the newest change first.
func (h *Reader) ListEntryChanges(ctx context.Context, req gen.ListEntryChangesRequestObject) (gen.ListEntryChangesResponseObject, error) {
	p, id := req.Params, watchlist.EntryID(req.Entry)
	request.CallOf(ctx).Event.Entries = []watchlist.EntryID{id}
	cur, err := request.ParseCursor(p.Cursor, "changes", req.Entry)
	if err != nil {
		return nil, err
	}
	if err := h.PrepareRead(ctx, p.Consistency != request.LocalRead, p.MinIndex); err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(id)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.RequireVisible(request.CallOf(ctx), e, sharing.Whole) // changes are of any field
	if err != nil {
		return nil, err
	}
	items, err := h.listChanges(v, e)
	if err != nil {
		return nil, err
	}
	if cur.After != "" {
		below, err := strconv.ParseInt(cur.After, 10, 64)
		if err != nil {
			return nil, request.Fail("cursor_invalid")
		}
		items = slices.DeleteFunc(items, func(c client.EntryChange) bool { return c.Revision >= below })
	}
	out := gen.ListEntryChanges200JSONResponse{Items: request.CutPage(items, 0, p.Limit)}
	if shown := len(out.Items); shown < len(items) {
		out.Next = cur.Next(strconv.FormatInt(items[shown-1].Revision, 10))
		return out, nil
	}
	out.OtherListings, err = h.listOtherListings(request.CallOf(ctx), v, e)
	return out, err
}

// listOtherListings returns the changes of the entries under which the person was listed in the same case before, or is now.
func (h *Reader) listOtherListings(c *request.Call, v access.Visibility, e *watchlist.Entry) (items []client.EntryChange, _ error) {
	now := h.Now().UnixMilli()
	for _, r := range h.Node.Imports.ListListings(listing.NewRow(e))[1:] {
		other, err := h.Node.Registry.FindEntry(r.ID)
		if err != nil {
			return nil, err
		}
		if other == nil || !v.GroupsOf(other).Has(sharing.Whole) || !(e.Ended(now) || other.Ended(now)) {
			continue
		}
		changes, err := h.listChanges(v, other)
		if err != nil {
			return nil, err
		}
		c.RecordSubject(other.ID, false)
		items = append(items, changes...)
	}
	slices.SortStableFunc(items, func(a, b client.EntryChange) int { return b.At.Compare(a.At) })
	return items, nil
}

// listChanges converts the changes of an entry that the reader may see, the newest first.
func (h *Reader) listChanges(v access.Visibility, e *watchlist.Entry) ([]client.EntryChange, error) {
	all, err := h.Node.Registry.EntryChanges(e.ID)
	if err != nil {
		return nil, err
	}
	items, after := []client.EntryChange{}, e
	// An earlier version may have been withheld, as a draft is.
	isSeen := func(e *watchlist.Entry) bool { return e == nil || v.GroupsOf(e).Has(sharing.Whole) }
	for _, c := range slices.Backward(all) {
		if c.Revision > e.Revision {
			continue // A change that came meanwhile is for the next reader.
		}
		if isSeen(after) && isSeen(c.Before) {
			c.Before = h.Warrants.hideLink(v, c.Before)
			item, err := changeOut(&c, h.Warrants.hideLink(v, after))
			if err != nil {
				return nil, err
			}
			item.EntryId, item.ByLogin = string(e.ID), h.Records.FindLogin(c.By)
			items = append(items, item)
		}
		after = c.Before
	}
	return items, nil
}

// changeOut converts a change. after is the entry as the change left it.
func changeOut(c *watchlist.EntryChange, after *watchlist.Entry) (client.EntryChange, error) {
	out := client.EntryChange{
		Revision: int64(c.Revision), Operation: client.EntryChangeOperation(c.Op), At: time.UnixMilli(c.At).UTC(),
		By: c.By, Reason: c.Reason, Batch: list.NameBatch(c.Batch), Fields: []client.FieldChange{},
	}
	if c.Before == nil {
		return out, nil
	}
	var err error
	out.Fields, err = wire.DiffEntries(c.Before, after)
	return out, err
}
