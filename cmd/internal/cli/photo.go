package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"net/http"
	"os"
	"slices"

	"vigie/api/client"
	"vigie/internal/hint"
	"vigie/matcher/face"
	"vigie/matcher/face/heif"
	"vigie/matcher/face/jp2"
	"vigie/matcher/face/rows"
	"vigie/node/search"
	"vigie/watchlist"
)

// The most bytes that the photos of one request may have together. Every release accepts 24 MiB as a form and 8 MiB as
// JSON, in which base64 turns three bytes into four.
const (
	MaxJSONPhotoBytes = 6_000_000
	MaxFormPhotoBytes = 25_000_000
)

// FitPhotos shrinks photos in place until together they have at most room bytes. Two photos from a phone may exceed a
// JSON request. Photos within their share of room stay as they are.
func FitPhotos(ctx context.Context, c *client.Client, photos [][]byte, room int) error {
	for _, long := range ShrinkSizes {
		total := watchlist.Sum(photos, func(b []byte) int { return len(b) })
		if total <= room {
			return nil
		}
		for i, b := range photos {
			if len(b) <= room/len(photos) {
				continue
			}
			small, err := ShrinkPhoto(ctx, c, b, long)
			if err != nil {
				return fmt.Errorf("photo %d of %d is too large for the request, and can't be made smaller: %w", i+1, len(photos), err)
			}
			photos[i] = small
		}
	}
	return nil
}

// ShrinkPhoto returns a photo as a JPEG of at most long pixels. A sandboxed process decodes it: this machine's, or
// else the node's. A file that is refused gives a *watchlist.FaceError.
func ShrinkPhoto(ctx context.Context, c *client.Client, photo []byte, long int) ([]byte, error) {
	if !face.NeedsLargeDecoder(photo) {
		if decoder, err := search.StartDecoder(); err == nil {
			defer decoder.Close()
			return decoder.Shrink(ctx, photo, long)
		}
	}
	converted, err := Retry[client.PhotoFile](ctx, func() (*http.Response, error) {
		return c.ConvertPhotoFile(ctx, photo)
	})
	refusals := []int{http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType, http.StatusUnprocessableEntity}
	if problem, ok := errors.AsType[*ProblemError](err); ok && slices.Contains(refusals, problem.Status) {
		return nil, &watchlist.FaceError{Code: problem.Code, Detail: problem.Detail}
	} else if err != nil {
		return nil, err
	}
	return converted.Image, nil
}

// FitForm is FitPhotos for a form. One photo stays as it is, so that the boxes in the answer are in its pixels.
func FitForm(ctx context.Context, c *client.Client, photos [][]byte) error {
	if len(photos) == 1 {
		return nil
	}
	return FitPhotos(ctx, c, photos, MaxFormPhotoBytes)
}

// FitPictures is FitForm for the photos of a probe.
func FitPictures(ctx context.Context, c *client.Client, photos []client.Picture) error {
	all := make([][]byte, len(photos))
	for i := range photos {
		all[i] = photos[i].Bytes
	}
	if err := FitForm(ctx, c, all); err != nil {
		return err
	}
	for i := range photos {
		photos[i].Bytes = all[i]
	}
	return nil
}

// PhotoWithFace returns a photo with one face selected, shrunk to fit a JSON request; a form can't select a face. The
// box is scaled with the photo.
func PhotoWithFace(ctx context.Context, c *client.Client, photo []byte, box client.Box) (client.PhotoInput, error) {
	if len(photo) > MaxJSONPhotoBytes && longSide(photo) == 0 {
		return client.PhotoInput{}, Usagef("--face: a file of this kind may have %d bytes: crop it to the one face", MaxJSONPhotoBytes)
	}
	fit := [][]byte{photo}
	if err := FitPhotos(ctx, c, fit, MaxJSONPhotoBytes); err != nil {
		return client.PhotoInput{}, err
	}
	if was, is := longSide(photo), longSide(fit[0]); was != is && was > 0 {
		for _, at := range []*int{&box.Left, &box.Top, &box.Right, &box.Bottom} {
			*at = (*at*is + was/2) / was
		}
	}
	return client.PhotoInput{Image: fit[0], Face: box}, nil
}

// longSide returns the long side of a photo in pixels, or 0 if the bytes are no image or a PDF.
func longSide(photo []byte) int {
	if h, err := heif.ReadHeader(photo); err == nil {
		return max(h.Size.X, h.Size.Y)
	}
	if h, err := jp2.ReadHeader(photo); err == nil {
		return max(h.Width, h.Height)
	}
	if face.NeedsLargeDecoder(photo) {
		if size, _, err := rows.MeasureTIFF(photo); err == nil {
			return max(size.X, size.Y)
		}
	}
	c, _, err := image.DecodeConfig(bytes.NewReader(photo))
	if err != nil {
		return 0
	}
	return max(c.Width, c.Height)
}

// MaxPhotoBytes is the size of the largest photo that a node accepts by default.
const MaxPhotoBytes = 30 << 20

// PhotoExtensions lists what the shell completes for a photo.
var PhotoExtensions = []string{"jpg", "jpeg", "jfif", "png", "webp", "heic", "heif", "avif", "jp2", "tif", "tiff", "bmp", "gif", "pdf"}

// ReadPhoto reads a photo file, and refuses a file that is empty or larger than MaxPhotoBytes.
func ReadPhoto(path string) ([]byte, error) {
	st, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if st.IsDir() {
		return nil, fmt.Errorf("%s is a folder; name one photo", path)
	}
	if st.Size() > MaxPhotoBytes {
		return nil, hint.Wrap(fmt.Errorf("%s has %d bytes; at most %d are accepted", path, st.Size(), MaxPhotoBytes),
			"Make it smaller: 1280 pixels on the long side is plenty.")
	}
	b, err := os.ReadFile(path)
	if err == nil && len(b) == 0 {
		err = errors.New(path + " is empty")
	}
	return b, err
}

// ParseBox parses LEFT,TOP,RIGHT,BOTTOM in pixels.
func ParseBox(text string) (client.Box, error) {
	var b client.Box
	var rest string
	n, _ := fmt.Sscanf(text+" ;", "%d,%d,%d,%d %s", &b.Left, &b.Top, &b.Right, &b.Bottom, &rest)
	if n != 5 || rest != ";" {
		return b, Usagef("--face: use LEFT,TOP,RIGHT,BOTTOM in pixels, such as 120,80,310,270")
	}
	return b, nil
}

// ShrinkSizes lists the long sides, in pixels, that photos are shrunk to in turn until they fit a request. A node
// keeps only 1280 pixels of a photo anyway.
var ShrinkSizes = []int{2400, 1280}

// ReadPhotos reads each of the files with ReadPhoto.
func ReadPhotos(paths []string) (photos [][]byte, err error) {
	return watchlist.TryMap(paths, ReadPhoto)
}

// SendMatch sends a probe, as a form if it has photos.
func SendMatch(ctx context.Context, c *client.Client, req client.MatchRequest, photos []client.Picture) (*client.Lead, error) {
	if len(photos) == 0 {
		return Answer[client.Lead](c.Match(ctx, req))
	}
	return Answer[client.Lead](c.MatchPhotos(ctx, req, photos...))
}
