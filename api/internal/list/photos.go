package list

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/jpeg"
	"runtime"
	"slices"
	"time"

	"golang.org/x/image/draw"
	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

const (
	// ThumbnailSide is the long side of a thumbnail in pixels. It is enough to find a row again and too little to compare faces.
	ThumbnailSide = 96
	// maxThumbnailSource bounds the pixels that are decoded. Enrolment keeps photos of at most 1280 pixels a side.
	maxThumbnailSource = 2048 * 2048
	// thumbnailTimeout bounds the wait for a photo that has to come from another node.
	thumbnailTimeout = time.Second
)

// ListThumbnails returns a small photo for each entry that has one at hand. It is audited as a listing: opening an entry's
// photo raises an alert if the entry is a decoy, and a page of the list must not.
func (h *Reader) ListThumbnails(ctx context.Context, req gen.ListThumbnailsRequestObject) (gen.ListThumbnailsResponseObject, error) {
	c := request.CallOf(ctx)
	c.SetStamp(h.Node.Consensus.Stamp())
	entries, err := h.findOwnPortraits(c, req.Body.Entries)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, h.ReadTimeout)
	defer cancel()
	images := make([][]byte, len(entries))
	// Half of the cores stay free for searches.
	var readers errgroup.Group
	readers.SetLimit(max(1, runtime.GOMAXPROCS(0)/2))
	for i, e := range entries {
		readers.Go(func() error { images[i] = h.readThumbnail(ctx, e); return nil })
	}
	_ = readers.Wait() // A photo that can't be read is left out.
	out := gen.ListThumbnails200JSONResponse{Items: []client.Thumbnail{}}
	for i, e := range entries {
		if images[i] != nil {
			out.Items = append(out.Items, client.Thumbnail{EntryId: string(e.ID), Image: images[i]})
			c.Event.Entries = append(c.Event.Entries, e.ID)
		}
	}
	return out, nil
}

// findOwnPortraits returns those of the entries that belong to this country and have a photo that the caller may see.
func (h *Reader) findOwnPortraits(c *request.Call, ids []client.EntryId) ([]*watchlist.Entry, error) {
	v := h.Access.VisibilityOf(c)
	own := h.Node.Cluster.Origin()
	var found []*watchlist.Entry
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		e, err := h.Node.Registry.Entry(watchlist.EntryID(id))
		switch {
		case errors.Is(err, watchlist.ErrNotFound):
		case err != nil:
			return nil, err
		case e.Origin.Country == own.Country && v.GroupsOf(e).Has(sharing.Photo) && firstPhoto(e) != "":
			found = append(found, e)
		}
	}
	return found, nil
}

// firstPhoto returns the photo of an entry that is shown first, or "" if it has templates only.
func firstPhoto(e *watchlist.Entry) watchlist.BlobID {
	return watchlist.FindOrZero(wire.OrderFaces(e), func(face watchlist.Face) bool { return face.Photo != "" }).Photo
}

// readFirstPhoto prefers an edge post's small copy, which costs its link nothing.
func (h *Reader) readFirstPhoto(ctx context.Context, e *watchlist.Entry) ([]byte, error) {
	if small := h.Node.Upstream.PhotoCopies.Read(e.ID, firstPhoto(e)); small != nil {
		return small, nil
	}
	return h.Node.Blobs.Get(ctx, firstPhoto(e))
}

// readThumbnail returns an entry's first photo as a small JPEG, or nil if the photo is not at hand or can't be decoded.
func (h *Reader) readThumbnail(ctx context.Context, e *watchlist.Entry) []byte {
	if ctx.Err() != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, thumbnailTimeout)
	defer cancel()
	photo, err := h.readFirstPhoto(ctx, e)
	if err != nil {
		return nil
	}
	if size, err := jpeg.DecodeConfig(bytes.NewReader(photo)); err != nil || size.Width*size.Height > maxThumbnailSource {
		return nil
	}
	source, err := jpeg.Decode(bytes.NewReader(photo))
	if err != nil {
		return nil
	}
	var out bytes.Buffer
	if jpeg.Encode(&out, shrinkImage(source), nil) != nil {
		return nil
	}
	return out.Bytes()
}

// shrinkImage scales an image to ThumbnailSide. A fast first step spares the smoothing step most of the pixels.
func shrinkImage(source image.Image) image.Image {
	scale := func(from image.Image, side int, by draw.Scaler) image.Image {
		size := from.Bounds().Size()
		long := max(size.X, size.Y, side)
		to := image.NewRGBA(image.Rect(0, 0, max(1, size.X*side/long), max(1, size.Y*side/long)))
		by.Scale(to, to.Bounds(), from, from.Bounds(), draw.Src, nil)
		return to
	}
	return scale(scale(source, 3*ThumbnailSide, draw.ApproxBiLinear), ThumbnailSide, draw.BiLinear)
}

// maySeePhotos reports whether the caller may see an entry's photos: whoever reads entries may, and so may an officer whose own
// lead showed the entry. A discreet alert is on no receipt, so it is refused like any other entry.
func (h *Reader) maySeePhotos(c *request.Call, receipt string, entry watchlist.EntryID) bool {
	return account.Allowed(c.Caller.Principal, account.PhotosRead) || h.Receipts.ShowedEntry(c, receipt, entry)
}

// GetFacePhoto reads an enrolled photo.
func (h *Reader) GetFacePhoto(ctx context.Context, req gen.GetFacePhotoRequestObject) (gen.GetFacePhotoResponseObject, error) {
	c := request.CallOf(ctx)
	if !h.maySeePhotos(c, req.Params.Receipt, watchlist.EntryID(req.Entry)) {
		c.RecordDenial()
		return nil, request.Fail("forbidden")
	}
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := h.Access.FindEntry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	if _, err := h.Access.RequireVisible(c, e, sharing.Photo); err != nil {
		return nil, err
	}
	i := indexFace(e, req.Face)
	if i < 0 || e.Faces[i].Photo == "" {
		if e, i, err = h.findDisclosedFace(e, i, req.Face); err != nil {
			return nil, err
		}
	}
	if i < 0 {
		return nil, watchlist.ErrNotFound
	}
	if e.Faces[i].Photo == "" {
		return nil, request.Fail("photo_absent")
	}
	patience := h.ReadTimeout
	if h.Node.Cluster.Origin().Country != e.Origin.Country {
		patience = h.WriteTimeout // a partner may have to send it first
	}
	rctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	b, err := h.Node.Upstream.PhotoOrCopy(rctx, e.ID, e.Faces[i].Photo)
	if errors.Is(err, watchlist.ErrNotFound) || errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return nil, &request.Error{Code: "photo_not_here", Cause: err}
	} else if err != nil {
		return nil, err
	}
	return gen.GetFacePhoto200ImagejpegResponse{Body: bytes.NewReader(b), ContentLength: int64(len(b))}, nil
}

// findDisclosedFace looks for a face among those that the owner of a partner's entry has disclosed. It returns e and i if there is
// none.
func (h *Reader) findDisclosedFace(e *watchlist.Entry, i int, face string) (*watchlist.Entry, int, error) {
	parts, err := h.Node.Partners.Disclosed(e.ID)
	for _, p := range parts {
		if at := indexFace(p.Entry, face); p.Group == sharing.Photo && at >= 0 {
			return p.Entry, at, nil
		}
	}
	return e, i, err
}
