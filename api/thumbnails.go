package api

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

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

const (
	// thumbnailSide is the long side of a thumbnail in pixels. It is enough to find a row again and too little to compare faces.
	thumbnailSide = 96
	// maxThumbnailSource bounds the pixels that are decoded. Enrolment keeps photos of at most 1280 pixels a side.
	maxThumbnailSource = 2048 * 2048
	// thumbnailTimeout bounds the wait for a photo that has to come from another node.
	thumbnailTimeout = time.Second
)

// ListThumbnails returns a small photo for each entry that has one at hand. It is audited as a listing: opening an entry's
// photo raises an alert if the entry is a decoy, and a page of the list must not.
func (s *service) ListThumbnails(ctx context.Context, req gen.ListThumbnailsRequestObject) (gen.ListThumbnailsResponseObject, error) {
	c := callOf(ctx)
	c.setStamp(s.deps.Consistency.Stamp())
	entries, err := s.findOwnPortraits(c, req.Body.Entries)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, s.opt.ReadPatience)
	defer cancel()
	images := make([][]byte, len(entries))
	// Half of the cores stay free for searches.
	var readers errgroup.Group
	readers.SetLimit(max(1, runtime.GOMAXPROCS(0)/2))
	for i, e := range entries {
		readers.Go(func() error { images[i] = s.readThumbnail(ctx, firstPhoto(e)); return nil })
	}
	_ = readers.Wait() // A photo that can't be read is left out.
	out := gen.ListThumbnails200JSONResponse{Items: []gen.Thumbnail{}}
	for i, e := range entries {
		if images[i] != nil {
			out.Items = append(out.Items, gen.Thumbnail{EntryId: string(e.ID), Image: images[i]})
			c.event.Entries = append(c.event.Entries, e.ID)
		}
	}
	return out, nil
}

// findOwnPortraits returns those of the entries that belong to this country and have a photo that the caller may see.
func (s *service) findOwnPortraits(c *call, ids []gen.EntryId) ([]*watchlist.Entry, error) {
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	own, err := s.deps.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	var found []*watchlist.Entry
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		e, err := s.deps.Entries.Entry(watchlist.EntryID(id))
		switch {
		case errors.Is(err, watchlist.ErrNotFound):
		case err != nil:
			return nil, err
		case e.Origin.Country == own.Country && v.groupsOf(e).Has(sharing.Photo) && firstPhoto(e) != "":
			found = append(found, e)
		}
	}
	return found, nil
}

// firstPhoto returns an entry's first photo, or "" if it has templates only.
func firstPhoto(e *watchlist.Entry) watchlist.BlobID {
	for _, face := range e.Faces {
		if face.Photo != "" {
			return face.Photo
		}
	}
	return ""
}

// readThumbnail returns a photo as a small JPEG, or nil if the photo is not at hand or can't be decoded.
func (s *service) readThumbnail(ctx context.Context, id watchlist.BlobID) []byte {
	if ctx.Err() != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, thumbnailTimeout)
	defer cancel()
	photo, err := s.deps.Blobs.Get(ctx, id)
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

// shrinkImage scales an image to thumbnailSide. A fast first step spares the smoothing step most of the pixels.
func shrinkImage(source image.Image) image.Image {
	scale := func(from image.Image, side int, by draw.Scaler) image.Image {
		size := from.Bounds().Size()
		long := max(size.X, size.Y, side)
		to := image.NewRGBA(image.Rect(0, 0, max(1, size.X*side/long), max(1, size.Y*side/long)))
		by.Scale(to, to.Bounds(), from, from.Bounds(), draw.Src, nil)
		return to
	}
	return scale(scale(source, 3*thumbnailSide, draw.ApproxBiLinear), thumbnailSide, draw.BiLinear)
}
