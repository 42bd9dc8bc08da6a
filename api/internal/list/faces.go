package list

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// photoStore stores a photo and returns its id.
type photoStore func(ctx context.Context, photo []byte) (watchlist.BlobID, error)

// makeFace turns a photo or a template into a face that differs from the others. pointer is its place in the request, and what
// distinguishes its id. keep stores the photo, and may be nil.
func (h *Editor) makeFace(
	ctx context.Context, in *client.FaceInput, idem request.Idempotency, what, pointer string, others []watchlist.Face, keep photoStore,
) (watchlist.Face, error) {
	id := h.DeriveID(request.CallOf(ctx), idem, "face "+what)
	return h.encodeFace(ctx, in, id, pointer, others, keep)
}

// encodeFace is makeFace for a face whose id is given.
func (h *Editor) encodeFace(
	ctx context.Context, in *client.FaceInput, id, pointer string, others []watchlist.Face, keep photoStore,
) (watchlist.Face, error) {
	f := watchlist.Face{ID: id}
	if len(in.Photo.Image) == 0 {
		t, err := h.Photos.ConvertTemplate(in.Template, pointer+"/template", watchlist.FlagLowQualityReference)
		if err != nil {
			return f, err
		}
		f.Template, f.Model, f.Quality = watchlist.EncodeTemplate(t.Template), t.Model, t.Quality
		return f, refuseDuplicateFace(others, &f, pointer+"/template")
	}
	pointer += "/photo"
	if err := h.Photos.CheckSize(in.Photo.Image, pointer+"/image"); err != nil {
		return f, err
	}
	f, kept, err := h.enrolPhoto(ctx, id, &in.Photo)
	if err != nil {
		return f, request.PointAtPhoto(err, pointer)
	}
	// A photo that is refused is not kept.
	if err := refuseDuplicateFace(others, &f, pointer); err != nil || keep == nil {
		return f, err
	}
	if f.Photo, err = keep(ctx, kept); err != nil {
		return f, err
	}
	return f, refuseDuplicateFace(others, &f, pointer)
}

// refuseDuplicateFace refuses a face whose photo or template is among the others. The same picture adds no evidence, but would
// count twice.
func refuseDuplicateFace(others []watchlist.Face, f *watchlist.Face, pointer string) error {
	for i := range others {
		o := &others[i]
		if o.Photo != "" && o.Photo == f.Photo || o.Model == f.Model && bytes.Equal(o.Template, f.Template) {
			return request.FailField("duplicate_face", pointer, "duplicate_face", "this photo or template is enrolled already")
		}
	}
	return nil
}

// AddFace adds a face to an entry.
func (h *Editor) AddFace(ctx context.Context, req gen.AddFaceRequestObject) (gen.AddFaceResponseObject, error) {
	c := request.CallOf(ctx)
	c.KeepsPictures = req.Params.XKeepPictures
	in := req.JSONBody
	if req.MultipartBody != nil {
		var err error
		if in, err = h.Photos.ReadFaceForm(req.MultipartBody); err != nil {
			return nil, err
		}
	}
	// The photo is remembered by its hash.
	photo := sha256.Sum256(in.Photo.Image)
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Entry, req.Params.IfMatch, []any{photo, in.Photo.Face, in.Template})
	// What can be told without the photo is told before it costs anything, and before it is kept.
	before, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.Key != "")
	switch {
	case err != nil:
		return nil, err
	case idem.Key != "": // a replay may find the entry later than it was
	case before.Status == watchlist.StatusWithdrawn:
		return nil, request.Fail("bad_transition")
	case len(before.Faces) >= watchlist.MaxFaces:
		return nil, request.FailField("invalid", "/faces", "too_many", "at most "+strconv.Itoa(watchlist.MaxFaces)+" items")
	}
	others := before.Faces
	if idem.Key != "" {
		others = nil
	}
	face, err := h.makeFace(ctx, in, idem, req.Entry, "", others, h.Node.Blobs.Put)
	if err != nil {
		return nil, err
	}
	for try := 0; ; try++ {
		w, err := h.putFace(ctx, &req, idem.ForPart(try), face)
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		if err != nil {
			return nil, err
		}
		c.Headers["Location"] = "/v1/entries/" + req.Entry + "/faces/" + face.ID
		return gen.AddFace201JSONResponse{
			Id: w.Id, Revision: w.Revision, Index: w.Index, Replayed: w.Replayed,
			Face: wire.FaceOut(face, 0), Warnings: h.warnOfAddedFace(before.Faces, face),
		}, nil
	}
}

// putFace writes a new face into the entry as it is now.
func (h *Editor) putFace(
	ctx context.Context, req *gen.AddFaceRequestObject, idem request.Idempotency, face watchlist.Face,
) (client.EntryWritten, error) {
	e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.Key != "")
	if err != nil {
		return client.EntryWritten{}, err
	}
	pointer := "/photo"
	if face.Photo == "" {
		pointer = "/template"
	}
	twice, revision := refuseDuplicateFace(e.Faces, &face, pointer), e.Revision
	e.Faces = append(e.Faces, face)
	err = errors.Join(twice, e.Validate())
	switch {
	case err != nil && idem.Key == "":
		return client.EntryWritten{}, err
	case twice != nil:
		// The face may be there because this request added it before. Only the state machine knows: at this revision it either
		// replays or refuses.
		revision = math.MaxUint64
	}
	w, err := h.putEntry(ctx, idem, command.EntryPut{Op: command.OpFaceAdd, Entry: *e, IfRevision: revision})
	if err != nil && twice != nil && request.AsError(err).Code == "revision_conflict" {
		return w, twice
	}
	return w, err
}

// RemoveFace removes a face.
func (h *Editor) RemoveFace(ctx context.Context, req gen.RemoveFaceRequestObject) (gen.RemoveFaceResponseObject, error) {
	idem := request.Idempotency{
		Key: req.Params.IdempotencyKey, Request: request.Target{Entry: req.Entry, Face: req.Face, IfMatch: req.Params.IfMatch},
	}
	e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.Key != "")
	if err != nil {
		return nil, err
	}
	i := indexFace(e, req.Face)
	revision, before := e.Revision, e.Clone()
	switch {
	case i >= 0:
		e.Faces = append(e.Faces[:i], e.Faces[i+1:]...)
		if err := e.Validate(); err != nil {
			return nil, err
		}
	case idem.Key == "":
		return nil, watchlist.ErrNotFound
	default:
		// The face may be gone because this request removed it before. Only the state machine knows: at this revision it either
		// replays or refuses.
		revision = math.MaxUint64
	}
	w, err := h.putEntry(ctx, idem, command.EntryPut{Op: command.OpFaceRemove, Entry: *e, IfRevision: revision})
	if err != nil && i < 0 && request.AsError(err).Code == "revision_conflict" {
		return nil, watchlist.ErrNotFound
	}
	w.Warnings = h.Stopped.warn(e, before)
	return gen.RemoveFace200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

func indexFace(e *watchlist.Entry, id string) int {
	return slices.IndexFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == id })
}

// A page of the check of stored photos ends after checkTime or CheckEntries entries, whichever comes first.
const (
	checkTime    = 5 * time.Second
	CheckEntries = 1000
)

// RequestReencoding has the node re-encode also what it leaves alone by itself.
func (h *Editor) RequestReencoding(
	ctx context.Context, req gen.RequestReencodingRequestObject,
) (gen.RequestReencodingResponseObject, error) {
	request.CallOf(ctx).Event.Reason = req.Body.Reason
	if h.Node.Records.IsEdgePost() {
		return nil, request.Fail("at_home")
	}
	if h.Node.Reencoder.Status().State == "" {
		return nil, request.Fail("no_second_encoder")
	}
	h.Node.Reencoder.Request()
	return gen.RequestReencoding202JSONResponse(wire.ReencodingOut(h.Node.Reencoder.Status())), nil
}

// CheckFaces examines the next stored photos of the caller's service, and changes nothing.
func (h *Editor) CheckFaces(ctx context.Context, req gen.CheckFacesRequestObject) (gen.CheckFacesResponseObject, error) {
	c := request.CallOf(ctx)
	cur, err := request.ParseCursor(req.Params.Cursor, "faces")
	if err != nil {
		return nil, err
	}
	if h.Node.Records.IsEdgePost() {
		return nil, request.Fail("at_home")
	}
	own := h.Access.Owner(c)
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	entries, next, err := h.Node.Registry.Entries(watchlist.EntryID(cur.After), CheckEntries, nil)
	if err != nil {
		return nil, err
	}
	out, began := client.FaceCheck{Items: []client.FaceFinding{}}, time.Now()
	for i, e := range entries {
		if h.Access.SameOwner(e.Origin, own) && !e.Ended(h.Now().UnixMilli()) {
			if err := h.checkEntryFaces(ctx, e, &out); err != nil {
				return nil, err
			}
		}
		if time.Since(began) > checkTime && i+1 < len(entries) {
			next = e.ID
			break
		}
	}
	out.Next = cur.Next(string(next))
	c.Event.Changes = []string{"photos=" + strconv.Itoa(out.Checked), "findings=" + strconv.Itoa(len(out.Items))}
	return gen.CheckFaces200JSONResponse(out), nil
}

// checkEntryFaces adds the photos of one entry to a page of the check.
func (h *Editor) checkEntryFaces(ctx context.Context, e *watchlist.Entry, out *client.FaceCheck) error {
	for _, f := range e.Faces {
		if f.IsPictureOnly() {
			continue
		}
		if f.Photo == "" {
			out.NoPhoto++
			continue
		}
		found, err := h.Node.Examiner.Examine(ctx, f)
		if err != nil {
			return err
		}
		if out.Checked++; found.Problem != "" {
			problem := client.FaceFindingProblem(found.Problem)
			out.Items = append(out.Items, client.FaceFinding{EntryId: string(e.ID), FaceId: f.ID, Problem: problem})
		}
	}
	return nil
}

// RepairFace replaces a face that was enrolled upside down by the same photo, upright. It is an ordinary change of the
// entry, so the photo as it stood at an earlier hit is kept for the dossier.
func (h *Editor) RepairFace(ctx context.Context, req gen.RepairFaceRequestObject) (gen.RepairFaceResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reason, c.Event.Entries = req.Body.Reason, []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if h.Node.Records.IsEdgePost() {
		return nil, request.Fail("at_home")
	}
	e, i, err := h.findFace(ctx, &req)
	if err != nil {
		return nil, err
	}
	face, err := h.makeUprightFace(ctx, e.Faces[i])
	if err != nil {
		return nil, err
	}
	for try := 0; ; try++ {
		// The entry is read again, because it may have changed while the photo was encoded.
		if e, i, err = h.findFace(ctx, &req); err != nil {
			return nil, err
		}
		e.Faces[i] = face
		put := command.EntryPut{Op: command.OpPatch, Entry: *e, IfRevision: e.Revision, Reason: req.Body.Reason}
		w, err := h.putEntry(ctx, request.Idempotency{}, put)
		if shouldRetry(err, "", try) {
			continue
		}
		if err != nil {
			return nil, err
		}
		return gen.RepairFace200JSONResponse{Id: w.Id, Revision: w.Revision, Index: w.Index, Face: wire.FaceOut(face, 0)}, nil
	}
}

// findFace returns the entry of a repair as it is now, and the place of the face in it.
func (h *Editor) findFace(ctx context.Context, req *gen.RepairFaceRequestObject) (*watchlist.Entry, int, error) {
	e, err := h.loadEntry(ctx, req.Entry, "", false, false)
	if err != nil {
		return nil, 0, err
	}
	if e.Status == watchlist.StatusWithdrawn {
		return nil, 0, request.Fail("bad_transition")
	}
	i := indexFace(e, req.Face)
	if i < 0 {
		return nil, 0, watchlist.ErrNotFound
	}
	return e, i, nil
}

// makeUprightFace makes and stores a new face of a photo that is upside down, and refuses every other photo.
func (h *Editor) makeUprightFace(ctx context.Context, old watchlist.Face) (face watchlist.Face, err error) {
	if old.Photo == "" {
		return face, request.Fail("photo_absent")
	}
	if old.IsPictureOnly() {
		return face, request.Fail("not_repairable")
	}
	found, err := h.Node.Examiner.Examine(ctx, old)
	switch {
	case err != nil:
		return face, err
	case found.Problem == watchlist.PhotoMissing:
		return face, request.Fail("photo_not_here")
	case found.Problem == "":
		return face, request.FailDetail("not_repairable", "The photo is upright, and gives its template: there is nothing to repair.")
	case found.Problem != watchlist.PhotoUpsideDown:
		return face, request.Fail("not_repairable")
	}
	sample := found.Sample
	face = watchlist.Face{Template: watchlist.EncodeTemplate(sample.Template), Model: sample.Model, Quality: sample.Quality}
	face.ID = h.DeriveID(request.CallOf(ctx), request.Idempotency{}, "face")
	face.Photo, err = h.Node.Blobs.Put(ctx, found.Upright)
	return face, err
}
