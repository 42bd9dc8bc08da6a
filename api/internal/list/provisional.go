package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListProvisional lists the entries that this node took while it had no quorum.
func (h *Editor) ListProvisional(ctx context.Context, _ gen.ListProvisionalRequestObject) (gen.ListProvisionalResponseObject, error) {
	c := request.CallOf(ctx)
	c.SetStamp(h.Node.Consensus.Stamp())
	v := h.Access.VisibilityOf(c)
	now := h.Now()
	out := gen.ListProvisional200JSONResponse{Items: []client.ProvisionalEntry{}}
	for _, p := range h.Node.Provisional.All() {
		if v.GroupsOf(p.Entry) == 0 {
			continue
		}
		part, limited := v.LimitEntry(c, p.Entry)
		entry := wire.EntryOut(part, now)
		entry.Limited = limited
		out.Items = append(out.Items, client.ProvisionalEntry{
			Entry: entry, WrittenBy: p.By, WrittenAt: wire.TimeAt(p.WrittenAt),
			EndsAt: wire.TimeAt(p.EndsAt), Matches: p.Matchable(now.UnixMilli()),
		})
		c.Event.Entries = append(c.Event.Entries, p.Entry.ID)
	}
	return out, nil
}

// CreateProvisional takes an entry on this node alone, while it can't be written to the list.
func (h *Editor) CreateProvisional(
	ctx context.Context, req gen.CreateProvisionalRequestObject,
) (gen.CreateProvisionalResponseObject, error) {
	c := request.CallOf(ctx)
	c.KeepsPictures = req.Params.XKeepPictures
	if h.Node.Consensus.Stamp().Connected {
		return nil, request.Fail("still_connected")
	}
	origin := h.Access.Owner(c)
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: req.Body}
	u := h.DeriveID(c, idem, "entry")
	now := h.Now().UnixMilli()
	e := &watchlist.Entry{
		ID: watchlist.NewEntryID(origin.Country, u), Origin: origin, Status: watchlist.StatusActive, CreatedAt: now, UpdatedAt: now,
	}
	c.Event.Entries = []watchlist.EntryID{e.ID}
	if err := h.fillEntry(ctx, e, req.Body, idem, h.Node.Cluster.Blobs.PutHere); err != nil {
		return nil, err
	}
	p := watchlist.ProvisionalEntry{
		Entry: e, By: c.Caller.ID, WrittenAt: now, EndsAt: min(now+watchlist.ProvisionalLife.Milliseconds(), e.ExpiresAt),
	}
	if err := h.Node.Provisional.Add(p); err != nil {
		return nil, err
	}
	return gen.CreateProvisional201JSONResponse{
		Entry: wire.EntryOut(e, h.Now()), WrittenBy: p.By, WrittenAt: wire.TimeAt(p.WrittenAt),
		EndsAt: wire.TimeAt(p.EndsAt), Matches: p.Matchable(now),
	}, nil
}

// AcceptProvisional writes a provisional entry into the list, under the same id, and drops it here.
func (h *Editor) AcceptProvisional(
	ctx context.Context, req gen.AcceptProvisionalRequestObject,
) (gen.AcceptProvisionalResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	held, err := h.Access.FindProvisional(req.Entry)
	if err != nil {
		return nil, err
	}
	// An earlier try may have come as far as the list.
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	if there, err := h.Node.Registry.Entry(held.ID); err == nil {
		c.Headers["ETag"] = request.FormatETag(there.Revision)
		out := client.EntryWritten{
			Id: req.Entry, Revision: int64(there.Revision), Index: int64(h.Node.Consensus.Stamp().AppliedIndex), Replayed: true,
		}
		return gen.AcceptProvisional201JSONResponse{
			EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(out),
		}, h.Node.Provisional.Remove(held.ID)
	} else if !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	e := held.Clone()
	e.CreatedAt, e.UpdatedAt = 0, 0 // the leader's
	if err := e.Validate(); err != nil {
		return nil, err
	}
	for _, f := range e.Faces {
		if err := h.replicatePhoto(ctx, f.Photo); err != nil {
			return nil, err
		}
	}
	// The key is for this request alone: a refusal may be mended, and the id lets no second entry come to be.
	key := fmt.Sprintf("provisional %s %d", req.Entry, h.Node.Consensus.Stamp().AppliedIndex)
	w, err := h.putEntry(ctx, request.Idempotency{Key: key, Request: req.Entry}, command.EntryPut{Op: command.OpCreate, Entry: *e})
	if err != nil {
		return nil, err
	}
	w.Warnings = slices.Concat(h.warnOfFaces(e), warnOfWords(e, nil), h.warnOfMisses(e))
	c.Headers["Location"] = "/v1/entries/" + w.Id
	return gen.AcceptProvisional201JSONResponse{
		EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w),
	}, h.Node.Provisional.Remove(held.ID)
}

// replicatePhoto copies a photo that only this node has to a majority. It does nothing for "".
func (h *Editor) replicatePhoto(ctx context.Context, photo watchlist.BlobID) error {
	if photo == "" {
		return nil
	}
	b, err := h.Node.Blobs.Get(ctx, photo)
	if err != nil {
		return fmt.Errorf("read the photo of a provisional entry: %w", err)
	}
	_, err = h.Node.Blobs.Put(ctx, b)
	return err
}

// DiscardProvisional drops a provisional entry.
func (h *Editor) DiscardProvisional(
	ctx context.Context, req gen.DiscardProvisionalRequestObject,
) (gen.DiscardProvisionalResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Entries, c.Event.Reason = []watchlist.EntryID{watchlist.EntryID(req.Entry)}, req.Body.Reason
	if e, err := h.Access.FindProvisional(req.Entry); err == nil {
		if err := h.Access.CheckOwner(c, e.Origin); err != nil {
			return nil, err
		}
	}
	if c.Caller.Role != watchlist.RoleAdministrator && slices.ContainsFunc(h.Node.Provisional.All(), func(
		p watchlist.ProvisionalEntry,
	) bool {
		return string(p.Entry.ID) == req.Entry && p.By != c.Caller.ID
	}) {
		return nil, request.FailDetail("forbidden",
			"Somebody else is looked out for by it: whoever wrote it drops it, or an administrator.")
	}
	return gen.DiscardProvisional204Response{}, h.Node.Provisional.Remove(watchlist.EntryID(req.Entry))
}

// EraseRecords deletes records that have ended.
func (h *Editor) EraseRecords(ctx context.Context, req gen.EraseRecordsRequestObject) (gen.EraseRecordsResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason = in.Reason
	if in.Ended == (len(in.Records) > 0) {
		return nil, request.FailField("invalid", "/records", "conflict", "give records, or ended, and not both")
	}
	if in.Ended {
		period := h.Node.Settings().Retention.Ended.Std()
		if period == 0 {
			// Nothing ended long ago where all is kept; taken as a time, 0 would be everything.
			return nil, request.FailField("invalid", "/ended", "conflict",
				"this cluster keeps what has ended for ever (retention.ended: 0s): name the items")
		}
		if doubt := h.Node.Consensus.Stamp().Clock; !doubt.IsZero() {
			return nil, &request.Error{Code: "clock_in_doubt", Advice: wire.AdviceOut(doubt.Remedy())}
		}
		n, err := h.Node.Retention.EraseEnded(ctx, period, c.Caller.ID, in.Reason, true)
		return gen.EraseRecords200JSONResponse{Erased: n, Refused: []client.ErasureRefusal{}}, err
	}
	body := command.Erase{Reason: in.Reason}
	for _, id := range in.Records {
		switch _, err := h.Node.Registry.Report(watchlist.ReportID(id)); {
		case err == nil:
			body.Reports = append(body.Reports, watchlist.ReportID(id))
			c.Event.Reports = append(c.Event.Reports, watchlist.ReportID(id))
		case errors.Is(err, watchlist.ErrNotFound):
			body.Entries = append(body.Entries, watchlist.EntryID(id))
			c.Event.Entries = append(c.Event.Entries, watchlist.EntryID(id))
		default:
			return nil, err
		}
	}
	r, err := h.Propose(ctx, request.Idempotency{}, body)
	if err != nil {
		return nil, err
	}
	out := gen.EraseRecords200JSONResponse{Refused: []client.ErasureRefusal{}}
	for _, it := range r.Items {
		if it.Code == command.OK {
			out.Erased++
			continue
		}
		why := request.AsError(request.ConvertRefusal(it))
		c.NoteRefusal(cmp.Or(it.Entry, watchlist.EntryID(it.Report)), why.Code)
		detail := why.Title()
		if it.Code == command.BadTransition {
			detail = "It still counts: withdraw it first."
		}
		out.Refused = append(out.Refused, client.ErasureRefusal{
			Record: string(it.Entry) + string(it.Report), Code: why.Code, Detail: detail,
		})
	}
	return out, nil
}

// ListErasures lists what was erased, and which nodes may still hold traces.
func (h *Editor) ListErasures(ctx context.Context, req gen.ListErasuresRequestObject) (gen.ListErasuresResponseObject, error) {
	cur, err := request.ParseCursor(req.Params.Cursor, "erasures")
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(req.Params.Limit, request.DefaultPage)
	list, next, err := h.Node.Registry.Erasures(cur.After, limit)
	if err != nil {
		return nil, err
	}
	request.CallOf(ctx).SetStamp(h.Node.Consensus.Stamp())
	members := h.Node.Cluster.Status().Members
	out := gen.ListErasures200JSONResponse{Items: []client.Erasure{}}
	for _, e := range list {
		x := client.Erasure{
			Record: e.Record, Kind: client.ErasureKindEntry, ErasedAt: wire.TimeAt(e.At), ErasedBy: e.By,
			ErasedByName: h.Records.FindLogin(e.By),
			Reason:       e.Reason, Index: int64(e.Index), Revision: int64(e.Revision), TracesOn: []string{},
		}
		if e.Report {
			x.Kind = client.ErasureKindReport
		}
		for _, m := range members {
			if m.Horizon < e.Index {
				x.TracesOn = append(x.TracesOn, m.Name)
			}
		}
		slices.Sort(x.TracesOn)
		if err := h.AddRemains(&x); err != nil {
			return nil, err
		}
		out.Items = append(out.Items, x)
	}
	out.Next = cur.Next(next)
	return out, nil
}
