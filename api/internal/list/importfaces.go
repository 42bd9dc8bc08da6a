package list

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// setFaces gives an entry the faces of its line. A face that stays keeps its id and its place, since verdicts rest on it.
func (w *lineWriter) setFaces(
	ctx context.Context, e *watchlist.Entry, line *edition.Line, faces []client.FaceInput, t *edition.Target,
) (out []client.Warning, _ error) {
	var sent []watchlist.Face
	for i := range faces {
		in, field := &faces[i], "faces/"+strconv.Itoa(i)
		box := in.Photo.Face
		id := edition.DeriveFaceID(t.ID, fmt.Append(nil, hashPhoto(in), box.Left, box.Top, box.Right, box.Bottom, in.Template.Values))
		if line.Revision == 0 && indexFace(e, id) < 0 && t.History.HasRemoved(id) {
			out = append(out, warnOfMerge(codeKept, field)...)
			continue
		}
		f, err := w.findOrMakeFace(ctx, in, id, "/"+field, e.Faces, sent)
		if err != nil {
			return nil, err
		}
		sent = append(sent, f)
	}
	if faces != nil && len(faces) == 0 && len(e.Faces) > 0 && line.Reference == "" && line.Revision == 0 {
		const detail = "an empty list removes photos only in a line with a reference: remove them in the entry itself"
		out = append(out, client.Warning{Pointer: "/faces", Code: "stored_value_kept", Detail: detail})
	}
	isReplacing := len(sent) > 0 && len(out) == 0 && !line.IsPartial()
	e.Faces = slices.DeleteFunc(e.Faces, func(f watchlist.Face) bool {
		switch {
		case slices.ContainsFunc(sent, func(s watchlist.Face) bool { return s.ID == f.ID }):
			return false
		case line.Reference != "":
			return faces != nil && edition.HasSent(t.ID, f.ID) // The photos of people and of other references stay.
		}
		return isReplacing && (line.Revision == 0 || f.Photo != "") // An export lacks the faces without a photo.
	})
	for _, f := range sent {
		if indexFace(e, f.ID) < 0 {
			e.Faces = append(e.Faces, f)
		}
	}
	return out, validateWithFaces(e)
}

func hashPhoto(in *client.FaceInput) watchlist.BlobID {
	return watchlist.BlobID(watchlist.Digest(in.Photo.Image))
}

// findOrMakeFace returns the stored face of a photo, or a new one with the given id. It encodes the photo only if neither its id nor
// its bytes are known. sent has the line's earlier faces.
func (w *lineWriter) findOrMakeFace(
	ctx context.Context, in *client.FaceInput, id, pointer string, stored, sent []watchlist.Face,
) (watchlist.Face, error) {
	photo, isChosen := hashPhoto(in), in.Photo.Face != client.Box{}
	if at := slices.IndexFunc(stored, func(f watchlist.Face) bool { return f.ID == id || (f.Photo == photo && !isChosen) }); at >= 0 {
		return stored[at], refuseDuplicateFace(sent, &stored[at], pointer)
	}
	keep := w.Node.Blobs.Put
	if w.isDry {
		keep = nil
	}
	made, err := w.Editor.encodeFace(ctx, in, id, pointer, sent, keep)
	for _, f := range stored {
		// A second encoder may have come or gone since the face was stored.
		isSame := bytes.Equal(f.Template, made.Template) || (f.FirstPart() != nil && bytes.Equal(f.FirstPart(), made.FirstPart()))
		bringsPhoto := f.Photo == "" && len(in.Photo.Image) > 0
		if isSame && !bringsPhoto {
			return f, err
		}
	}
	return made, err
}
