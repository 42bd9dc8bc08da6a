package api

import (
	"context"
	"strconv"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// A page of the check of stored photos ends after checkTime or checkEntries entries, whichever comes first.
	checkTime    = 5 * time.Second
	checkEntries = 1000
)

// StoredPhotos runs enrolled photos through the face engine again.
type StoredPhotos interface {
	// Examine says what the engine makes of the photo of f today. An error says nothing about the photo.
	Examine(ctx context.Context, f watchlist.Face) (watchlist.PhotoFinding, error)
	// Reencoding returns this node's progress from memory.
	Reencoding() watchlist.Reencoding
	// RequestReencoding has this node try every photo that lacks its second encoder's values.
	RequestReencoding()
}

// RequestReencoding has the node re-encode also what it leaves alone by itself.
func (s *service) RequestReencoding(
	ctx context.Context, req gen.RequestReencodingRequestObject,
) (gen.RequestReencodingResponseObject, error) {
	callOf(ctx).event.Reason = req.Body.Reason
	if s.deps.Cluster.Status().Home != nil {
		return nil, fail("at_home")
	}
	if s.deps.StoredPhotos.Reencoding().State == "" {
		return nil, fail("no_second_encoder")
	}
	s.deps.StoredPhotos.RequestReencoding()
	return gen.RequestReencoding202JSONResponse(reencodingOut(s.deps.StoredPhotos.Reencoding())), nil
}

// reencodingOut converts the progress of re-encoding the stored photos.
func reencodingOut(r watchlist.Reencoding) gen.Reencoding {
	return gen.Reencoding{
		State: gen.ReencodingState(r.State), Total: r.Total(), Done: r.Done, Pending: r.Pending,
		NoPhoto: r.NoPhoto, Missing: r.Missing, Failed: r.Failed, OtherEncoder: r.OtherEncoder,
	}
}

// CheckFaces examines the next stored photos of the caller's service, and changes nothing.
func (s *service) CheckFaces(ctx context.Context, req gen.CheckFacesRequestObject) (gen.CheckFacesResponseObject, error) {
	c := callOf(ctx)
	cur, err := parseCursor(req.Params.Cursor, "faces")
	if err != nil {
		return nil, err
	}
	if s.deps.Cluster.Status().Home != nil {
		return nil, fail("at_home")
	}
	own, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	if err := s.prepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	entries, next, err := s.deps.Entries.Entries(watchlist.EntryID(cur.After), checkEntries, nil)
	if err != nil {
		return nil, err
	}
	out, began := gen.FaceCheck{Items: []gen.FaceFinding{}}, time.Now()
	for i, e := range entries {
		if e.Origin == own && !e.Ended(s.opt.Now().UnixMilli()) {
			if err := s.checkEntryFaces(ctx, e, &out); err != nil {
				return nil, err
			}
		}
		if time.Since(began) > checkTime && i+1 < len(entries) {
			next = e.ID
			break
		}
	}
	out.Next = cur.next(string(next))
	c.event.Changes = []string{"photos=" + strconv.Itoa(out.Checked), "findings=" + strconv.Itoa(len(out.Items))}
	return gen.CheckFaces200JSONResponse(out), nil
}

// checkEntryFaces adds the photos of one entry to a page of the check.
func (s *service) checkEntryFaces(ctx context.Context, e *watchlist.Entry, out *gen.FaceCheck) error {
	for _, f := range e.Faces {
		if f.Photo == "" {
			out.NoPhoto++
			continue
		}
		found, err := s.deps.StoredPhotos.Examine(ctx, f)
		if err != nil {
			return err
		}
		if out.Checked++; found.Problem != "" {
			problem := gen.FaceFindingProblem(found.Problem)
			out.Items = append(out.Items, gen.FaceFinding{EntryId: string(e.ID), FaceId: f.ID, Problem: problem})
		}
	}
	return nil
}

// RepairFace replaces a face that was enrolled upside down by the same photo, upright. It is an ordinary change of the
// entry, so the photo as it stood at an earlier hit is kept for the dossier.
func (s *service) RepairFace(ctx context.Context, req gen.RepairFaceRequestObject) (gen.RepairFaceResponseObject, error) {
	c := callOf(ctx)
	c.event.Reason, c.event.Entries = req.Body.Reason, []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if s.deps.Cluster.Status().Home != nil {
		return nil, fail("at_home")
	}
	e, i, err := s.findFace(ctx, &req)
	if err != nil {
		return nil, err
	}
	face, err := s.makeUprightFace(ctx, e.Faces[i])
	if err != nil {
		return nil, err
	}
	for try := 0; ; try++ {
		// The entry is read again, because it may have changed while the photo was encoded.
		if e, i, err = s.findFace(ctx, &req); err != nil {
			return nil, err
		}
		e.Faces[i] = face
		put := command.EntryPut{Op: command.OpPatch, Entry: *e, IfRevision: e.Revision, Reason: req.Body.Reason}
		w, err := s.putEntry(ctx, idempotency{}, put)
		if shouldRetry(err, "", try) {
			continue
		}
		if err != nil {
			return nil, err
		}
		return gen.RepairFace200JSONResponse{Id: w.Id, Revision: w.Revision, Index: w.Index, Face: faceOut(face, 0)}, nil
	}
}

// findFace returns the entry of a repair as it is now, and the place of the face in it.
func (s *service) findFace(ctx context.Context, req *gen.RepairFaceRequestObject) (*watchlist.Entry, int, error) {
	e, err := s.loadEntry(ctx, req.Entry, "", false, false)
	if err != nil {
		return nil, 0, err
	}
	if e.Status == watchlist.StatusWithdrawn {
		return nil, 0, fail("bad_transition")
	}
	i := indexFace(e, req.Face)
	if i < 0 {
		return nil, 0, watchlist.ErrNotFound
	}
	return e, i, nil
}

// makeUprightFace makes and stores a new face of a photo that is upside down, and refuses every other photo.
func (s *service) makeUprightFace(ctx context.Context, old watchlist.Face) (face watchlist.Face, err error) {
	if old.Photo == "" {
		return face, fail("photo_absent")
	}
	found, err := s.deps.StoredPhotos.Examine(ctx, old)
	switch {
	case err != nil:
		return face, err
	case found.Problem == watchlist.PhotoMissing:
		return face, fail("photo_not_here")
	case found.Problem == "":
		return face, &apiError{code: "not_repairable", detail: "The photo is upright, and gives its template: there is nothing to repair."}
	case found.Problem != watchlist.PhotoUpsideDown:
		return face, fail("not_repairable")
	}
	sample := found.Sample
	face = watchlist.Face{Template: watchlist.EncodeTemplate(sample.Template), Model: sample.Model, Quality: sample.Quality}
	if face.ID, err = s.deriveID(callOf(ctx), idempotency{}, "face"); err != nil {
		return face, err
	}
	face.Photo, err = s.deps.Blobs.Put(ctx, found.Upright)
	return face, err
}
