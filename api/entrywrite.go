package api

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// CreateEntry enrols a person.
func (s *service) CreateEntry(ctx context.Context, req gen.CreateEntryRequestObject) (gen.CreateEntryResponseObject, error) {
	c := callOf(ctx)
	idem := idempotency{key: req.Params.IdempotencyKey, request: req.Body}
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	id, err := s.opt.NewID()
	if err != nil {
		return nil, err
	}
	c.event.Reason = req.Body.Reason
	e := &watchlist.Entry{ID: watchlist.NewEntryID(origin.Country, id), Origin: origin, Status: watchlist.StatusActive}
	if err := s.fillEntry(ctx, e, req.Body, idem, s.deps.Blobs.Put); err != nil {
		return nil, err
	}
	likely := s.warnOfPerson(ctx, e)
	w, err := s.putEntry(ctx, idem, command.EntryPut{Op: command.OpCreate, Entry: *e, Reason: req.Body.Reason})
	if err != nil {
		return nil, err
	}
	c.headers["Location"] = "/v1/entries/" + w.Id
	if w.Replayed {
		likely = nil // the entry itself is among them
	}
	w.Warnings = slices.Concat(s.warnOfFaces(e), warnOfWords(e, nil), likely, s.warnOfIndistinct(e))
	return gen.CreateEntry201JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}

// fillEntry writes an input over an entry, makes its faces and validates the result. keep stores the photos, and may be nil.
func (s *service) fillEntry(ctx context.Context, e *watchlist.Entry, in *gen.EntryInput, idem idempotency, keep photoStore) error {
	if err := applyInput(e, in); err != nil {
		return err
	}
	// What needs no face engine is checked first: photos cost most.
	probe := *e
	if len(probe.Names)+len(probe.Documents) == 0 && len(in.Faces) > 0 {
		probe.Documents = []watchlist.Document{{Type: "other", Number: "0"}}
	}
	if err := probe.Validate(); err != nil {
		return err
	}
	for i := range in.Faces {
		f, err := s.makeFace(ctx, &in.Faces[i], idem, strconv.Itoa(i), "/faces/"+strconv.Itoa(i), e.Faces, keep)
		if err != nil {
			return err
		}
		e.Faces = append(e.Faces, f)
	}
	return e.ValidateFaces()
}

// putEntry proposes an EntryPut and converts the result.
func (s *service) putEntry(ctx context.Context, idem idempotency, p command.EntryPut) (gen.EntryWritten, error) {
	c := callOf(ctx)
	c.event.Entries = []watchlist.EntryID{p.Entry.ID}
	p.Entry.Extensions, p.Entry.Creation, p.Entry.AlertOverride = nil, nil, nil // the state machine keeps them
	r, err := s.propose(ctx, idem, p)
	c.recordDisclosed(r.Twin)
	if err != nil {
		return gen.EntryWritten{}, err
	}
	if r.Entry != "" {
		c.event.Entries = []watchlist.EntryID{r.Entry}
	} else {
		r.Entry = p.Entry.ID
	}
	c.headers["ETag"] = formatETag(r.Revision)
	return gen.EntryWritten{Id: string(r.Entry), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// loadEntry returns a copy of the entry that a change starts from, at the revision in If-Match. Without If-Match it returns the
// newest, or 428 if the header is required.
func (s *service) loadEntry(ctx context.Context, id, ifMatch string, required, replayable bool) (*watchlist.Entry, error) {
	c := callOf(ctx)
	c.event.Entries = []watchlist.EntryID{watchlist.EntryID(id)}
	want, err := beginChange(ctx, s, ifMatch, required)
	if err != nil {
		return nil, err
	}
	e, err := s.deps.Entries.Entry(watchlist.EntryID(id))
	if err == nil {
		err = s.checkOwner(c, e.Origin)
	}
	if err != nil {
		return nil, err
	}
	e = e.Clone()
	if e.Revision, err = pickRevision(e.Revision, want, replayable); err != nil {
		return nil, err
	}
	return e, nil
}

// target is what the idempotency of a change remembers. Its JSON is hashed into the replicated state, so its fields never change.
type target struct {
	Entry, Face, IfMatch string
	Body                 any
}

// ReplaceEntry replaces all but the faces.
func (s *service) ReplaceEntry(ctx context.Context, req gen.ReplaceEntryRequestObject) (gen.ReplaceEntryResponseObject, error) {
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, IfMatch: req.Params.IfMatch, Body: req.Body}}
	if len(req.Body.Faces) > 0 {
		return nil, failField("invalid", "/faces", "not_here", "faces have their own operations")
	}
	e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.key != "")
	if err != nil {
		return nil, err
	}
	w, err := s.changeEntry(ctx, idem, command.OpReplace, e, req.Body)
	return gen.ReplaceEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

// changeEntry writes an input over an entry and proposes it.
func (s *service) changeEntry(ctx context.Context, idem idempotency, op command.Op, e *watchlist.Entry, in *gen.EntryInput) (gen.EntryWritten, error) {
	revision, before := e.Revision, *e
	err := applyInput(e, in)
	if err != nil {
		return gen.EntryWritten{}, err
	}
	if err := e.Validate(); err != nil {
		return gen.EntryWritten{}, err
	}
	e.InheritOverride(&before) // as the state machine will, for the audit event and the warning
	event := &callOf(ctx).event
	event.Reason = in.Reason
	if event.Changes, err = listChangedFields(&before, e); err != nil {
		return gen.EntryWritten{}, err
	}
	put := s.putEntry
	if differsInTermsOnly(e, &before) {
		put = s.putTerms
	}
	p := command.EntryPut{Op: op, Entry: *e, IfRevision: revision, Assessment: pickAssessment(e, &before, in), Reason: in.Reason}
	w, err := put(ctx, idem, p)
	w.Warnings = slices.Concat(warnOfWords(e, &before), s.warnOfIndistinct(e), warnOfEndedOverride(e, &before))
	return w, err
}

// pickAssessment returns the input's assessment if the change extends the entry, and "" otherwise.
func pickAssessment(e, before *watchlist.Entry, in *gen.EntryInput) string {
	if !e.Extends(before) {
		return ""
	}
	return in.ExtensionAssessment
}

// UpdateEntry applies a JSON merge patch.
func (s *service) UpdateEntry(ctx context.Context, req gen.UpdateEntryRequestObject) (gen.UpdateEntryResponseObject, error) {
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, IfMatch: req.Params.IfMatch, Body: req.Body}}
	e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.key != "")
	if err != nil {
		return nil, err
	}
	if e.Status == watchlist.StatusWithdrawn && idem.key == "" {
		return nil, fail("bad_transition")
	}
	in, err := s.applyPatch(e, *req.Body)
	if err != nil {
		return nil, err
	}
	w, err := s.changeEntry(ctx, idem, command.OpPatch, e, in)
	return gen.UpdateEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

// applyPatch merges a patch into the editable part of an entry and checks the
// result against the contract.
func (s *service) applyPatch(e *watchlist.Entry, patch map[string]any) (*gen.EntryInput, error) {
	now := editableOut(e)
	if e.Status == watchlist.StatusWithdrawn {
		now.Status = ""
	}
	b, err := json.Marshal(now)
	if err != nil {
		return nil, fmt.Errorf("encode an entry to patch: %w", err)
	}
	var in gen.EntryInput
	return &in, s.validator.bindPatch("EntryInput", b, patch, &in)
}

// bindPatch merges a patch into a JSON object, checks the result against a schema of the contract and decodes it into dst.
func (v *validator) bindPatch(schema string, object []byte, patch map[string]any, dst any) error {
	value, err := decodeObject(object, maxValues)
	if err != nil {
		return err
	}
	return v.bind(schema, mergePatch(value, patch), "", dst)
}

// mergePatch is RFC 7396 §2. Neither argument is used afterwards.
func mergePatch(target, patch any) any {
	p, ok := patch.(map[string]any)
	if !ok {
		return patch
	}
	t, ok := target.(map[string]any)
	if !ok {
		t = map[string]any{}
	}
	for k, v := range p {
		if v == nil {
			delete(t, k)
		} else {
			t[k] = mergePatch(t[k], v)
		}
	}
	return t
}

// WithdrawEntry ends an entry.
func (s *service) WithdrawEntry(ctx context.Context, req gen.WithdrawEntryRequestObject) (gen.WithdrawEntryResponseObject, error) {
	c := callOf(ctx)
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, IfMatch: req.Params.IfMatch, Body: req.Body}}
	for try := 0; ; try++ {
		e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.key != "")
		if err != nil {
			return nil, err
		}
		if e.Status == watchlist.StatusWithdrawn && idem.key == "" {
			return nil, fail("bad_transition")
		}
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, req.Body.Reason
		c.event.Reason = req.Body.Reason
		w, err := s.putTerms(ctx, idem.forPart(try), command.EntryPut{Op: command.OpWithdraw, Entry: *e, IfRevision: e.Revision})
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		return gen.WithdrawEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
	}
}

// shouldRetry reports whether a change without If-Match lost a race and may try again. The next try needs the next part of the
// idempotency, because the cluster remembers the refusal.
func shouldRetry(err error, ifMatch string, try int) bool {
	return err != nil && ifMatch == "" && try < 3 && asAPIError(err).code == "revision_conflict"
}
