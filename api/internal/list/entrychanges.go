package list

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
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
	limit := cmp.Or(p.Limit, request.DefaultPage)
	now, err := h.Node.Registry.Entry(id)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.RequireVisible(request.CallOf(ctx), now, sharing.Whole) // changes are of any field
	if err != nil {
		return nil, err
	}
	all, err := h.Node.Registry.EntryChanges(id)
	if err != nil {
		return nil, err
	}
	below := now.Revision + 1 // a change that came meanwhile is for the next reader
	if cur.After != "" {
		if below, err = strconv.ParseUint(cur.After, 10, 64); err != nil {
			return nil, request.Fail("cursor_invalid")
		}
	}
	out := gen.ListEntryChanges200JSONResponse{Items: []client.EntryChange{}}
	// An earlier version may have been withheld, as a draft is.
	seen := func(e *watchlist.Entry) bool { return e == nil || v.GroupsOf(e).Has(sharing.Whole) }
	for _, c := range slices.Backward(all) {
		mine := c.Revision < below && seen(now) && seen(c.Before)
		if mine && len(out.Items) == limit {
			out.Next = cur.Next(strconv.FormatInt(out.Items[limit-1].Revision, 10))
			break
		}
		if mine {
			c.Before = h.Warrants.hideLink(v, c.Before)
			item, err := changeOut(&c, h.Warrants.hideLink(v, now))
			if err != nil {
				return nil, err
			}
			item.ByLogin = h.Records.FindLogin(c.By)
			out.Items = append(out.Items, item)
		}
		now = c.Before
	}
	return out, nil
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
