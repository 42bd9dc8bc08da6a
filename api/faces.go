package api

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// photoStore stores a photo and returns its id.
type photoStore func(ctx context.Context, photo []byte) (watchlist.BlobID, error)

// makeFace turns a photo or a template into a face that differs from the others. pointer is its place in the request, and what
// distinguishes its id. keep stores the photo, and may be nil.
func (s *service) makeFace(ctx context.Context, in *gen.FaceInput, idem idempotency, what, pointer string, others []watchlist.Face, keep photoStore) (watchlist.Face, error) {
	id, err := s.deriveID(callOf(ctx), idem, "face "+what)
	if err != nil {
		return watchlist.Face{}, err
	}
	f := watchlist.Face{ID: id}
	if len(in.Photo.Image) == 0 {
		t, err := s.convertTemplate(in.Template, pointer+"/template")
		if err != nil {
			return f, err
		}
		f.Template, f.Model = watchlist.EncodeTemplate(t.Template), t.Model
		return f, refuseDuplicateFace(others, &f, pointer+"/template")
	}
	pointer += "/photo"
	if err := s.checkSize(in.Photo.Image, pointer+"/image"); err != nil {
		return f, err
	}
	sample, kept, err := s.deps.Enroller.Enrol(ctx, watchlist.Photo{Bytes: in.Photo.Image, Face: boxIn(in.Photo.Face)})
	if err != nil {
		return f, pointAtPhoto(err, pointer)
	}
	f.Template, f.Model, f.Quality = watchlist.EncodeTemplate(sample.Template), sample.Model, sample.Quality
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
			return failField("duplicate_face", pointer, "duplicate_face", "this photo or template is enrolled already")
		}
	}
	return nil
}

// convertTemplate checks and converts a template that a client computed.
func (s *service) convertTemplate(in gen.TemplateInput, pointer string) (watchlist.FaceSample, error) {
	if err := watchlist.CheckTemplate(in.Values); err != nil {
		return watchlist.FaceSample{}, failField(watchlist.FaceBadTemplate, pointer+"/values", watchlist.FaceBadTemplate, watchlist.TemplateDims+" finite values, not all zero")
	}
	if m := s.deps.Enroller.Model(); m != "" && m != in.Model {
		return watchlist.FaceSample{}, failField(watchlist.FaceModelMismatch, pointer+"/model", watchlist.FaceModelMismatch, "this node compares templates of "+m)
	}
	return watchlist.FaceSample{Template: in.Values, Model: in.Model}, nil
}

// pointAtPhoto adds a photo's place in the request to a face error, and returns other errors unchanged.
func pointAtPhoto(err error, pointer string) error {
	if _, ok := errors.AsType[*watchlist.FaceError](err); !ok {
		return err
	}
	e := asAPIError(err)
	e.fields = []gen.FieldProblem{{Pointer: pointer, Code: e.code, Detail: e.detail}}
	return e
}

// AddFace adds a face to an entry.
func (s *service) AddFace(ctx context.Context, req gen.AddFaceRequestObject) (gen.AddFaceResponseObject, error) {
	c := callOf(ctx)
	in := req.JSONBody
	if req.MultipartBody != nil {
		var err error
		if in, err = s.readFaceForm(req.MultipartBody); err != nil {
			return nil, err
		}
	}
	// The photo is remembered by its hash.
	photo := sha256.Sum256(in.Photo.Image)
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, IfMatch: req.Params.IfMatch, Body: []any{photo, in.Photo.Face, in.Template}}}
	// What can be told without the photo is told before it costs anything, and
	// before it is kept.
	before, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.key != "")
	switch {
	case err != nil:
		return nil, err
	case idem.key != "": // a replay may find the entry later than it was
	case before.Status == watchlist.StatusWithdrawn:
		return nil, fail("bad_transition")
	case len(before.Faces) >= watchlist.MaxFaces:
		return nil, failField("invalid", "/faces", "too_many", "at most "+strconv.Itoa(watchlist.MaxFaces)+" items")
	}
	others := before.Faces
	if idem.key != "" {
		others = nil
	}
	face, err := s.makeFace(ctx, in, idem, req.Entry, "", others, s.deps.Blobs.Put)
	if err != nil {
		return nil, err
	}
	for try := 0; ; try++ {
		w, err := s.putFace(ctx, &req, idem.forPart(try), face)
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		if err != nil {
			return nil, err
		}
		c.headers["Location"] = "/v1/entries/" + req.Entry + "/faces/" + face.ID
		return gen.AddFace201JSONResponse{
			Id: w.Id, Revision: w.Revision, Index: w.Index, Replayed: w.Replayed, Face: faceOut(face, 0), Warnings: s.warnOfAddedFace(before.Faces, face),
		}, nil
	}
}

// putFace writes a new face into the entry as it is now.
func (s *service) putFace(ctx context.Context, req *gen.AddFaceRequestObject, idem idempotency, face watchlist.Face) (gen.EntryWritten, error) {
	e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.key != "")
	if err != nil {
		return gen.EntryWritten{}, err
	}
	pointer := "/photo"
	if face.Photo == "" {
		pointer = "/template"
	}
	twice, revision := refuseDuplicateFace(e.Faces, &face, pointer), e.Revision
	e.Faces = append(e.Faces, face)
	err = errors.Join(twice, e.Validate())
	switch {
	case err != nil && idem.key == "":
		return gen.EntryWritten{}, err
	case twice != nil:
		// The face may be there because this request added it before. Only the
		// state machine knows: at this revision it either replays or refuses.
		revision = math.MaxUint64
	}
	w, err := s.putEntry(ctx, idem, command.EntryPut{Op: command.OpFaceAdd, Entry: *e, IfRevision: revision})
	if err != nil && twice != nil && asAPIError(err).code == "revision_conflict" {
		return w, twice
	}
	return w, err
}

// RemoveFace removes a face.
func (s *service) RemoveFace(ctx context.Context, req gen.RemoveFaceRequestObject) (gen.RemoveFaceResponseObject, error) {
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, Face: req.Face, IfMatch: req.Params.IfMatch}}
	e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, true, idem.key != "")
	if err != nil {
		return nil, err
	}
	i := indexFace(e, req.Face)
	revision := e.Revision
	switch {
	case i >= 0:
		e.Faces = append(e.Faces[:i], e.Faces[i+1:]...)
		if err := e.Validate(); err != nil {
			return nil, err
		}
	case idem.key == "":
		return nil, watchlist.ErrNotFound
	default:
		// The face may be gone because this request removed it before. Only the
		// state machine knows: at this revision it either replays or refuses.
		revision = math.MaxUint64
	}
	w, err := s.putEntry(ctx, idem, command.EntryPut{Op: command.OpFaceRemove, Entry: *e, IfRevision: revision})
	if err != nil && i < 0 && asAPIError(err).code == "revision_conflict" {
		return nil, watchlist.ErrNotFound
	}
	return gen.RemoveFace200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
}

func indexFace(e *watchlist.Entry, id string) int {
	return slices.IndexFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == id })
}

// compareWindow is how long after a search its officer may look at the candidates' photos.
const compareWindow = 15 * time.Minute

// maySeePhotos reports whether the caller may see an entry's photos: whoever reads entries may, and so may an officer whose own
// lead showed the entry. A discreet alert is on no receipt, so it is refused like any other entry.
func (s *service) maySeePhotos(c *call, receipt string, entry watchlist.EntryID) bool {
	return auth.Allowed(c.caller.Principal, auth.PhotosRead) || s.showedEntry(c, receipt, entry)
}

// showedEntry reports whether a receipt proves that a lead showed the entry to the caller, a person, a short while ago.
func (s *Server) showedEntry(c *call, receipt string, entry watchlist.EntryID) bool {
	e, err := s.open(receipt, entry)
	return err == nil && !c.caller.Machine && e.By == c.caller.ID && s.opt.Now().UnixMilli()-e.At <= compareWindow.Milliseconds()
}

// GetFacePhoto reads an enrolled photo.
func (s *service) GetFacePhoto(ctx context.Context, req gen.GetFacePhotoRequestObject) (gen.GetFacePhotoResponseObject, error) {
	c := callOf(ctx)
	if !s.maySeePhotos(c, req.Params.Receipt, watchlist.EntryID(req.Entry)) {
		c.recordDenial()
		return nil, fail("forbidden")
	}
	c.event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetFacePhotoParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := s.findEntry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	if _, err := s.requireVisible(c, e, sharing.Photo); err != nil {
		return nil, err
	}
	i := indexFace(e, req.Face)
	if i < 0 || e.Faces[i].Photo == "" {
		if e, i, err = s.findDisclosedFace(e, i, req.Face); err != nil {
			return nil, err
		}
	}
	if i < 0 {
		return nil, watchlist.ErrNotFound
	}
	if e.Faces[i].Photo == "" {
		return nil, fail("photo_absent")
	}
	patience := s.opt.ReadPatience
	if own, err := s.deps.Cluster.Origin(); err != nil || own.Country != e.Origin.Country {
		patience = s.opt.WritePatience // a partner may have to send it first
	}
	rctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	b, err := s.deps.Blobs.Photo(rctx, e.ID, e.Faces[i].Photo)
	if errors.Is(err, watchlist.ErrNotFound) || errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return nil, &apiError{code: "photo_not_here", cause: err}
	} else if err != nil {
		return nil, err
	}
	return gen.GetFacePhoto200ImagejpegResponse{Body: bytes.NewReader(b), ContentLength: int64(len(b))}, nil
}

// Enroller makes a face sample out of a photo for enrolment, and gives the
// photo to keep (JPEG, upright, without metadata). It also judges photos without
// making anything of them. Errors are *watchlist.FaceError.
type Enroller interface {
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	// Judge says whether Enrol, or Extract for a probe, would take the photo. The
	// sample has no template; it holds what was measured also when the photo is
	// refused.
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
	// Model names the templates that this node makes, and takes in place of photos.
	Model() string
}

// Blobs keeps photos by hash.
type Blobs interface {
	// Put returns once a majority has the photo, or the calibration file. It
	// fails with watchlist.ErrNotReplicated when too few nodes can be reached.
	Put(ctx context.Context, photo []byte) (watchlist.BlobID, error)
	// Get reads it here or from a peer; watchlist.ErrNotFound when nobody has
	// it.
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	// Photo is Get for a photo of an entry, which may be a partner country's: then it is
	// asked for there too.
	Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error)
}
