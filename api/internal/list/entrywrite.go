package list

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
)

// Editor creates, changes and erases entries and their faces.
type Editor struct {
	*request.Env
	Access   *access.Filter
	Warrants *Warrants
	Photos   *request.Photos
	Records  *access.Records
	Stopped  stoppedEntries
	// AddRemains says in the note of an erasure what is left elsewhere.
	AddRemains func(*client.Erasure) error
}

// CreateEntry enrols a person.
func (h *Editor) CreateEntry(ctx context.Context, req gen.CreateEntryRequestObject) (gen.CreateEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.KeepsPictures, c.RefusesConflicts = req.Params.XKeepPictures, req.Params.XRefuseConflicts
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: req.Body}
	origin := h.Access.Owner(c)
	id := h.NewID()
	c.Event.Reason = req.Body.Reason
	e := &watchlist.Entry{ID: watchlist.NewEntryID(origin.Country, id), Origin: origin, Status: watchlist.StatusActive}
	if err := h.fillEntry(ctx, e, req.Body, idem, h.Node.Blobs.Put); err != nil {
		return nil, err
	}
	conflicts, err := h.checkNewLink(c, e, e.ID)
	if err != nil {
		return nil, err
	}
	likely, err := h.Warrants.warnOfHolders(c, e, false)
	if err != nil {
		return nil, err
	}
	likely = append(likely, h.warnOfPerson(ctx, e)...)
	w, err := h.putEntry(ctx, idem, command.EntryPut{Op: command.OpCreate, Entry: *e, Reason: req.Body.Reason})
	if err != nil {
		return nil, err
	}
	c.Headers["Location"] = "/v1/entries/" + w.Id
	if w.Replayed {
		likely = nil // the entry itself is among them
	}
	w.Warnings = slices.Concat(conflicts, h.warnOfFaces(e), warnOfWords(e, nil), likely, h.warnOfMisses(e))
	return gen.CreateEntry201JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}

// fillEntry writes an input over an entry, makes its faces and validates the result. keep stores the photos, and may be nil.
func (h *Editor) fillEntry(
	ctx context.Context, e *watchlist.Entry, in *client.EntryInput, idem request.Idempotency, keep photoStore,
) error {
	if err := applyInput(e, in); err != nil {
		return err
	}
	if err := h.linkAndCheck(request.CallOf(ctx), e, in); err != nil {
		return err
	}
	for i := range in.Faces {
		f, err := h.makeFace(ctx, &in.Faces[i], idem, strconv.Itoa(i), "/faces/"+strconv.Itoa(i), e.Faces, keep)
		if err != nil {
			return err
		}
		e.Faces = append(e.Faces, f)
	}
	return validateWithFaces(e)
}

// applyInput writes a client's fields over e, as edition.Statement.WriteOver does, and refuses new control characters.
func applyInput(e *watchlist.Entry, in *client.EntryInput) error {
	if err := request.CheckTexts("", in, e); err != nil {
		return err
	}
	return new(wire.StatementIn(in)).WriteOver(e)
}

// linkAndCheck gives an entry the link of its input, and checks all but its faces, which cost most and so come last.
func (h *Editor) linkAndCheck(c *request.Call, e *watchlist.Entry, in *client.EntryInput) error {
	if err := h.Warrants.applyLink(c, e, in.SamePersonAs); err != nil {
		return err
	}
	probe := *e
	if len(probe.Names)+len(probe.Documents) == 0 && len(in.Faces) > 0 {
		probe.Documents = []watchlist.Document{{Type: "other", Number: "0"}}
	}
	return probe.Validate()
}

// validateWithFaces checks what linkAndCheck has left open.
func validateWithFaces(e *watchlist.Entry) error {
	if len(e.Names)+len(e.Documents) == 0 {
		return e.Validate() // Mere pictures find nobody.
	}
	return e.ValidateFaces()
}

// putEntry proposes an EntryPut and converts the result.
func (h *Editor) putEntry(ctx context.Context, idem request.Idempotency, p command.EntryPut) (client.EntryWritten, error) {
	c := request.CallOf(ctx)
	c.Event.Entries = []watchlist.EntryID{p.Entry.ID}
	p.Entry.Extensions, p.Entry.Creation, p.Entry.AlertOverride = nil, nil, nil // the state machine keeps them
	p.Entry.Corrected = watchlist.Corrected{}
	r, err := h.Propose(ctx, idem, p)
	c.RecordDisclosed(r.Twin)
	if err != nil {
		return client.EntryWritten{}, err
	}
	r.Entry = cmp.Or(r.Entry, p.Entry.ID)
	c.Event.Entries = []watchlist.EntryID{r.Entry}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	w := client.EntryWritten{Id: string(r.Entry), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	p.Entry.ID = r.Entry // A replay names the entry that the first try made.
	w.OtherWarrants, err = h.Warrants.listOthers(c, &p.Entry)
	return w, err
}

// loadEntry returns a copy of the entry that a change starts from, at the revision in If-Match. Without If-Match it returns the
// newest, or 428 if the header is required.
func (h *Editor) loadEntry(ctx context.Context, id, ifMatch string, required, replayable bool) (*watchlist.Entry, error) {
	c := request.CallOf(ctx)
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(id)}
	want, err := beginChange(ctx, h.Env, ifMatch, required)
	if err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(watchlist.EntryID(id))
	if err == nil {
		err = h.Access.CheckOwner(c, e.Origin)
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

// ReplaceEntry replaces all but the faces.
func (h *Editor) ReplaceEntry(ctx context.Context, req gen.ReplaceEntryRequestObject) (gen.ReplaceEntryResponseObject, error) {
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Entry, req.Params.IfMatch, req.Body)
	if len(req.Body.Faces) > 0 {
		return nil, request.FailField("invalid", "/faces", "not_here", "faces have their own operations")
	}
	e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.Key != "")
	if err != nil {
		return nil, err
	}
	request.CallOf(ctx).RefusesConflicts = req.Params.XRefuseConflicts
	w, err := h.changeEntry(ctx, idem, command.OpReplace, e, req.Body)
	return gen.ReplaceEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

// changeEntry writes an input over an entry and proposes it.
func (h *Editor) changeEntry(
	ctx context.Context, idem request.Idempotency, op command.Op, e *watchlist.Entry, in *client.EntryInput,
) (client.EntryWritten, error) {
	revision, before := e.Revision, *e
	err := applyInput(e, in)
	if err != nil {
		return client.EntryWritten{}, err
	}
	if err := h.Warrants.applyLink(request.CallOf(ctx), e, in.SamePersonAs); err != nil {
		return client.EntryWritten{}, err
	}
	if err := e.Validate(); err != nil {
		return client.EntryWritten{}, err
	}
	conflicts, err := h.checkNewLink(request.CallOf(ctx), e, before.PersonID())
	if err != nil {
		return client.EntryWritten{}, err
	}
	e.InheritOverride(&before) // as the state machine will, for the audit event and the warning
	event := &request.CallOf(ctx).Event
	event.Reason = in.Reason
	if event.Changes, err = listChangedFields(&before, e); err != nil {
		return client.EntryWritten{}, err
	}
	put := h.putEntry
	if differsInTermsOnly(e, &before) {
		put = h.putTerms
	}
	p := command.EntryPut{Op: op, Entry: *e, IfRevision: revision, Assessment: pickAssessment(e, &before, in), Reason: in.Reason}
	w, err := put(ctx, idem, p)
	w.Warnings = slices.Concat(warnOfWords(e, &before), h.warnOfMisses(e), warnOfEndedOverride(e, &before), h.Stopped.warn(e, &before))
	w.Warnings = append(conflicts, w.Warnings...)
	return w, err
}

// pickAssessment returns the input's assessment if the change extends the entry, and "" otherwise.
func pickAssessment(e, before *watchlist.Entry, in *client.EntryInput) string {
	if !e.Extends(before) {
		return ""
	}
	return in.ExtensionAssessment
}

// UpdateEntry applies a JSON merge patch.
func (h *Editor) UpdateEntry(ctx context.Context, req gen.UpdateEntryRequestObject) (gen.UpdateEntryResponseObject, error) {
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Entry, req.Params.IfMatch, req.Body)
	e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.Key != "")
	if err != nil {
		return nil, err
	}
	if e.Status == watchlist.StatusWithdrawn && idem.Key == "" {
		return nil, request.Fail("bad_transition")
	}
	in, err := h.applyPatch(e, *req.Body)
	if err != nil {
		return nil, err
	}
	request.CallOf(ctx).RefusesConflicts = req.Params.XRefuseConflicts
	w, err := h.changeEntry(ctx, idem, command.OpPatch, e, in)
	return gen.UpdateEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

// applyPatch merges a patch into the editable part of an entry and checks the result against the contract.
func (h *Editor) applyPatch(e *watchlist.Entry, patch map[string]any) (*client.EntryInput, error) {
	now := wire.EditableOut(e)
	now.SamePersonAs = "" // The link stays unless the patch names it.
	if e.Status == watchlist.StatusWithdrawn {
		now.Status = ""
	}
	b, err := json.Marshal(now)
	if err != nil {
		return nil, fmt.Errorf("encode an entry to patch: %w", err)
	}
	var in client.EntryInput
	err = h.Photos.Validator.BindPatch("EntryInput", b, patch, &in)
	if value, isNamed := patch["same_person_as"]; isNamed && value == nil {
		in.SamePersonAs = noPerson
	}
	if in.Objects == nil {
		in.Objects = []client.LinkedObject{} // The entry had none, or the patch has cleared them.
	}
	watchlist.StateDescription(&in)
	return &in, err
}

// shouldRetry reports whether a change without If-Match lost a race and may try again. The next try needs the next part of the
// idempotency, because the cluster remembers the refusal.
func shouldRetry(err error, ifMatch string, try int) bool {
	return err != nil && ifMatch == "" && try < 3 && request.AsError(err).Code == "revision_conflict"
}

// putTerms proposes a change that touches only the terms of an entry. If the whole entry leaves no room for the change, the terms go alone.
func (h *Editor) putTerms(ctx context.Context, idem request.Idempotency, p command.EntryPut) (client.EntryWritten, error) {
	w, err := h.putEntry(ctx, idem, p)
	if !errors.Is(err, watchlist.ErrTooLarge) {
		return w, err
	}
	return h.putEntry(ctx, idem, p.KeepTermsOnly())
}

// differsInTermsOnly reports whether a version of an entry says the same of person and case as the one before, nil for none.
func differsInTermsOnly(e, before *watchlist.Entry) bool {
	if before == nil {
		return false
	}
	// An input is normalised on its way in, so the stored entry takes the same way.
	was := before.WithTerms(e)
	in := wire.EditableOut(was)
	return edition.IsSameEntry(was, e) || applyInput(was, &in) == nil && edition.IsSameEntry(was, e)
}

// beginChange catches up with the leader before a change of a record. It returns the revision in If-Match, or 0 if there is none.
func beginChange(ctx context.Context, env *request.Env, ifMatch string, required bool) (uint64, error) {
	want, err := strconv.ParseUint(strings.Trim(ifMatch, `"`), 10, 64)
	switch {
	case ifMatch == "" && required:
		return 0, request.Fail("precondition_required")
	case ifMatch != "" && (err != nil || want == 0 || ifMatch != `"`+strings.Trim(ifMatch, `"`)+`"`):
		return 0, request.Fail("if_match_invalid")
	}
	return want, env.CatchUp(ctx)
}

// pickRevision returns the revision that a change starts from. A replay may find a later one, which the state machine judges.
func pickRevision(stored, want uint64, replayable bool) (uint64, error) {
	if want != 0 && want != stored && !replayable {
		return 0, &request.Error{Code: "revision_conflict", Revision: stored}
	}
	return cmp.Or(want, stored), nil
}

// newConditionalIdempotency is like request.NewIdempotency, for a change that may have an If-Match header.
func newConditionalIdempotency(key, id, ifMatch string, body any) request.Idempotency {
	return request.Idempotency{Key: key, Request: request.Target{Entry: id, IfMatch: ifMatch, Body: body}}
}
