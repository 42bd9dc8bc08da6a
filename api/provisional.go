package api

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListProvisional lists the entries that this node took while it had no quorum.
func (s *service) ListProvisional(ctx context.Context, _ gen.ListProvisionalRequestObject) (gen.ListProvisionalResponseObject, error) {
	c := callOf(ctx)
	c.setStamp(s.deps.Consistency.Stamp())
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	now := s.opt.Now()
	out := gen.ListProvisional200JSONResponse{Items: []gen.ProvisionalEntry{}}
	for _, p := range s.deps.Provisional.All() {
		if v.groupsOf(p.Entry) == 0 {
			continue
		}
		part, limited := v.limitEntry(c, p.Entry)
		entry := entryOut(part, now)
		entry.Limited = limited
		out.Items = append(out.Items, gen.ProvisionalEntry{
			Entry: entry, WrittenBy: p.By, WrittenAt: timeAt(p.WrittenAt), EndsAt: timeAt(p.EndsAt), Matches: p.Matchable(now.UnixMilli()),
		})
		c.event.Entries = append(c.event.Entries, p.Entry.ID)
	}
	return out, nil
}

// findProvisional returns the provisional entry with an id, or watchlist.ErrNotFound.
func (s *service) findProvisional(id string) (*watchlist.Entry, error) {
	for _, p := range s.deps.Provisional.All() {
		if string(p.Entry.ID) == id {
			return p.Entry, nil
		}
	}
	return nil, watchlist.ErrNotFound
}

// CreateProvisional takes an entry on this node alone, while it can't be written to
// the list.
func (s *service) CreateProvisional(ctx context.Context, req gen.CreateProvisionalRequestObject) (gen.CreateProvisionalResponseObject, error) {
	c := callOf(ctx)
	if s.deps.Consistency.Stamp().Connected {
		return nil, fail("still_connected")
	}
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	idem := idempotency{key: req.Params.IdempotencyKey, request: req.Body}
	u, err := s.deriveID(c, idem, "entry")
	if err != nil {
		return nil, err
	}
	now := s.opt.Now().UnixMilli()
	e := &watchlist.Entry{ID: watchlist.NewEntryID(origin.Country, u), Origin: origin, Status: watchlist.StatusActive, CreatedAt: now, UpdatedAt: now}
	c.event.Entries = []watchlist.EntryID{e.ID}
	if err := s.fillEntry(ctx, e, req.Body, idem, s.deps.Provisional.KeepPhoto); err != nil {
		return nil, err
	}
	p := watchlist.ProvisionalEntry{Entry: e, By: c.caller.ID, WrittenAt: now, EndsAt: min(now+watchlist.ProvisionalLife.Milliseconds(), e.ExpiresAt)}
	if err := s.deps.Provisional.Add(p); err != nil {
		return nil, err
	}
	return gen.CreateProvisional201JSONResponse{
		Entry: entryOut(e, s.opt.Now()), WrittenBy: p.By, WrittenAt: timeAt(p.WrittenAt), EndsAt: timeAt(p.EndsAt), Matches: p.Matchable(now),
	}, nil
}

// AcceptProvisional writes a provisional entry into the list, under the same id, and
// drops it here.
func (s *service) AcceptProvisional(ctx context.Context, req gen.AcceptProvisionalRequestObject) (gen.AcceptProvisionalResponseObject, error) {
	c := callOf(ctx)
	c.event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	held, err := s.findProvisional(req.Entry)
	if err != nil {
		return nil, err
	}
	// An earlier try may have come as far as the list.
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	if there, err := s.deps.Entries.Entry(held.ID); err == nil {
		c.headers["ETag"] = formatETag(there.Revision)
		out := gen.EntryWritten{Id: req.Entry, Revision: int64(there.Revision), Index: int64(s.deps.Consistency.Stamp().AppliedIndex), Replayed: true}
		return gen.AcceptProvisional201JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(out)}, s.deps.Provisional.Remove(held.ID)
	} else if !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	e := held.Clone()
	e.CreatedAt, e.UpdatedAt = 0, 0 // the leader's
	if err := e.Validate(); err != nil {
		return nil, err
	}
	for _, f := range e.Faces {
		if err := s.replicatePhoto(ctx, f.Photo); err != nil {
			return nil, err
		}
	}
	// The key is for this request alone: a refusal may be mended, and the id lets no second
	// entry come to be.
	key := fmt.Sprintf("provisional %s %d", req.Entry, s.deps.Consistency.Stamp().AppliedIndex)
	w, err := s.putEntry(ctx, idempotency{key: key, request: req.Entry}, command.EntryPut{Op: command.OpCreate, Entry: *e})
	if err != nil {
		return nil, err
	}
	w.Warnings = slices.Concat(s.warnOfFaces(e), warnOfWords(e, nil), s.warnOfIndistinct(e))
	c.headers["Location"] = "/v1/entries/" + w.Id
	return gen.AcceptProvisional201JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, s.deps.Provisional.Remove(held.ID)
}

// replicatePhoto copies a photo that only this node has to a majority. It does nothing for "".
func (s *service) replicatePhoto(ctx context.Context, photo watchlist.BlobID) error {
	if photo == "" {
		return nil
	}
	b, err := s.deps.Blobs.Get(ctx, photo)
	if err != nil {
		return fmt.Errorf("read the photo of a provisional entry: %w", err)
	}
	_, err = s.deps.Blobs.Put(ctx, b)
	return err
}

// DiscardProvisional drops a provisional entry.
func (s *service) DiscardProvisional(ctx context.Context, req gen.DiscardProvisionalRequestObject) (gen.DiscardProvisionalResponseObject, error) {
	c := callOf(ctx)
	c.event.Entries, c.event.Reason = []watchlist.EntryID{watchlist.EntryID(req.Entry)}, req.Body.Reason
	if e, err := s.findProvisional(req.Entry); err == nil {
		if err := s.checkOwner(c, e.Origin); err != nil {
			return nil, err
		}
	}
	if c.caller.Role != watchlist.RoleAdministrator && slices.ContainsFunc(s.deps.Provisional.All(), func(p watchlist.ProvisionalEntry) bool {
		return string(p.Entry.ID) == req.Entry && p.By != c.caller.ID
	}) {
		return nil, &apiError{code: "forbidden", detail: "Somebody else is looked out for by it: whoever wrote it drops it, or an administrator."}
	}
	return gen.DiscardProvisional204Response{}, s.deps.Provisional.Remove(watchlist.EntryID(req.Entry))
}

// Provisional are the entries that this node took while it had no quorum.
type Provisional interface {
	// All lists them, those whose time is over among them; they are not modified.
	All() []watchlist.ProvisionalEntry
	// Add makes one durable on this node alone.
	Add(p watchlist.ProvisionalEntry) error
	// Remove drops one; watchlist.ErrNotFound when there is none.
	Remove(id watchlist.EntryID) error
	// KeepPhoto keeps a photo on this node alone.
	KeepPhoto(ctx context.Context, photo []byte) (watchlist.BlobID, error)
}
