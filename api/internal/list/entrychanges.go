package list

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// difference is a field of gen.EntryInput, "faces" or "alert_override", in which two versions of an entry differ; a value is nil
// where there is none.
type difference struct {
	field         string
	before, after json.RawMessage
}

// diffEntries compares two versions of an entry, field by field in the order of names.
func diffEntries(before, after *watchlist.Entry) ([]difference, error) {
	was, err := encodeFields(before)
	if err != nil {
		return nil, err
	}
	is, err := encodeFields(after)
	if err != nil {
		return nil, err
	}
	var out []difference
	for k, v := range is {
		if !bytes.Equal(v, was[k]) {
			out = append(out, difference{field: k, before: was[k], after: v})
		}
		delete(was, k)
	}
	for k, v := range was {
		out = append(out, difference{field: k, before: v})
	}
	slices.SortFunc(out, func(a, b difference) int { return cmp.Compare(a.field, b.field) })
	return out, nil
}

func encodeFields(e *watchlist.Entry) (map[string]json.RawMessage, error) {
	faces := wire.Map(e.Faces, func(f watchlist.Face) string { return f.ID })
	b, err := json.Marshal(struct {
		gen.EntryInput
		Faces    []string               `json:"faces,omitempty"`
		Override gen.AlertOverrideState `json:"alert_override,omitempty"`
	}{wire.EditableOut(e), faces, wire.OverrideOut(e).State})
	out := map[string]json.RawMessage{}
	if err == nil {
		err = json.Unmarshal(b, &out)
	}
	if err != nil {
		return nil, fmt.Errorf("compare two versions of an entry: %w", err)
	}
	return out, nil
}

// listChangedFields names the fields in which two versions of an entry differ, for the audit log. The only value that it gives is
// the status, which says nothing of the person.
func listChangedFields(before, after *watchlist.Entry) ([]string, error) {
	all, err := diffEntries(before, after)
	out := make([]string, len(all))
	for i, d := range all {
		if out[i] = d.field; d.field == "status" {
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
	now, err := h.Entries.Entry(id)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.RequireVisible(request.CallOf(ctx), now, sharing.All) // changes are of any field
	if err != nil {
		return nil, err
	}
	all, err := h.Entries.EntryChanges(id)
	if err != nil {
		return nil, err
	}
	below := now.Revision + 1 // a change that came meanwhile is for the next reader
	if cur.After != "" {
		if below, err = strconv.ParseUint(cur.After, 10, 64); err != nil {
			return nil, request.Fail("cursor_invalid")
		}
	}
	out := gen.ListEntryChanges200JSONResponse{Items: []gen.EntryChange{}}
	// An earlier version may have been withheld, as a draft is.
	seen := func(e *watchlist.Entry) bool { return e == nil || v.GroupsOf(e).Has(sharing.All) }
	for _, c := range slices.Backward(all) {
		mine := c.Revision < below && seen(now) && seen(c.Before)
		if mine && len(out.Items) == limit {
			out.Next = cur.Next(strconv.FormatInt(out.Items[limit-1].Revision, 10))
			break
		}
		if mine {
			item, err := changeOut(&c, now)
			if err != nil {
				return nil, err
			}
			out.Items = append(out.Items, item)
		}
		now = c.Before
	}
	return out, nil
}

// changeOut converts a change. after is the entry as the change left it.
func changeOut(c *watchlist.EntryChange, after *watchlist.Entry) (gen.EntryChange, error) {
	out := gen.EntryChange{
		Revision: int64(c.Revision), Operation: gen.EntryChangeOperation(c.Op), At: time.UnixMilli(c.At).UTC(),
		By: c.By, Reason: c.Reason, Batch: string(c.Batch), Fields: []gen.FieldChange{},
	}
	if c.Before == nil {
		return out, nil
	}
	all, err := diffEntries(c.Before, after)
	if err != nil {
		return out, err
	}
	for _, d := range all {
		f := gen.FieldChange{Field: d.field}
		for raw, to := range map[*json.RawMessage]*any{&d.before: &f.Before, &d.after: &f.After} {
			if *raw == nil {
				continue
			}
			if err := json.Unmarshal(*raw, to); err != nil {
				return out, fmt.Errorf("word a change: %w", err)
			}
		}
		out.Fields = append(out.Fields, f)
	}
	return out, nil
}
