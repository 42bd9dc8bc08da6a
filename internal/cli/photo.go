package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"os"

	"vigie/api/client"
	"vigie/internal/hint"
	"vigie/matcher/face"
)

// What the photos of one request may have together, in bytes, beside its text. A node takes
// 8 MiB of JSON, in which base64 makes four bytes of three, and 24 MiB of a form.
const (
	MaxJSONPhotoBytes = 6_000_000
	MaxFormPhotoBytes = 25_000_000
)

// FitPhotos makes photos smaller that together have more than room bytes: two of a telephone
// may be too many for JSON. The small ones stay as they are.
func FitPhotos(ctx context.Context, photos [][]byte, room int) error {
	for _, long := range ShrinkSizes {
		total := 0
		for _, b := range photos {
			total += len(b)
		}
		if total <= room {
			return nil
		}
		for i, b := range photos {
			if len(b) <= room/len(photos) {
				continue
			}
			small, err := face.Shrink(ctx, b, long)
			if err != nil {
				return fmt.Errorf("photo %d of %d is too large for the request, and can't be made smaller: %w", i+1, len(photos), err)
			}
			photos[i] = small
		}
	}
	return nil
}

// FitPictures is fitRequest for the photos of a probe, which go as a form.
func FitPictures(ctx context.Context, photos []client.Picture) error {
	all := make([][]byte, len(photos))
	for i := range photos {
		all[i] = photos[i].Bytes
	}
	if err := FitPhotos(ctx, all, MaxFormPhotoBytes); err != nil {
		return err
	}
	for i := range photos {
		photos[i].Bytes = all[i]
	}
	return nil
}

// PhotoWithFace is a photo of which one face is meant, as JSON takes it: forms name no face.
func PhotoWithFace(ctx context.Context, photo []byte, box client.Box) (client.PhotoInput, error) {
	fit := [][]byte{photo}
	if err := FitPhotos(ctx, fit, MaxJSONPhotoBytes); err != nil {
		return client.PhotoInput{}, err
	}
	if was, is := longSide(photo), longSide(fit[0]); was != is && was > 0 {
		for _, at := range []*int{&box.Left, &box.Top, &box.Right, &box.Bottom} {
			*at = (*at*is + was/2) / was
		}
	}
	return client.PhotoInput{Image: fit[0], Face: box}, nil
}

// longSide is that of a photo in pixels, 0 for what is none.
func longSide(photo []byte) int {
	c, _, err := image.DecodeConfig(bytes.NewReader(photo))
	if err != nil {
		return 0
	}
	return max(c.Width, c.Height)
}

// MaxPhotoBytes is the largest photo that a node takes, in bytes.
const MaxPhotoBytes = 10 << 20

// ReadPhoto reads a photo file and refuses what a node would refuse for its
// size.
func ReadPhoto(path string) ([]byte, error) {
	st, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if st.IsDir() {
		return nil, fmt.Errorf("%s is a folder; name one photo", path)
	}
	if st.Size() > MaxPhotoBytes {
		return nil, hint.Wrap(fmt.Errorf("%s has %d bytes; at most %d are accepted", path, st.Size(), MaxPhotoBytes), "Make it smaller: 1280 pixels on the long side is plenty.")
	}
	b, err := os.ReadFile(path)
	if err == nil && len(b) == 0 {
		err = errors.New(path + " is empty")
	}
	return b, err
}

// ParseBox reads LEFT,TOP,RIGHT,BOTTOM in pixels.
func ParseBox(text string) (client.Box, error) {
	var b client.Box
	var rest string
	n, _ := fmt.Sscanf(text+" ;", "%d,%d,%d,%d %s", &b.Left, &b.Top, &b.Right, &b.Bottom, &rest)
	if n != 5 || rest != ";" {
		return b, Usagef("--face: use LEFT,TOP,RIGHT,BOTTOM in pixels, such as 120,80,310,270")
	}
	return b, nil
}

// ShrinkSizes are the long sides, in pixels, that photos are brought to when a line
// does not fit a request. A node keeps 1280 pixels of a photo anyway.
var ShrinkSizes = []int{2400, 1280}

// ReadPhotos reads each of the files with readPhoto.
func ReadPhotos(paths []string) (photos [][]byte, err error) {
	for _, path := range paths {
		b, err := ReadPhoto(path)
		if err != nil {
			return nil, err
		}
		photos = append(photos, b)
	}
	return photos, nil
}
