package search

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"

	"golang.org/x/image/draw"

	"vigie/watchlist"
)

const (
	// maxBytes leaves room for the request, the headers, TLS and TCP within 15 kB on the link.
	maxBytes = 13_000
	// maxSide is the long side of a copy in pixels. It is lowered where the JPEG quality would fall below minQuality.
	maxSide     = 400
	maxQuality  = 85
	minQuality  = 55
	qualityStep = 10
	// maxShrunkPixels bounds what is decoded. Enrolment keeps photos of at most 1280 pixels a side, but a partner may send anything.
	maxShrunkPixels = 2048 * 2048
)

var errUnreadable = errors.New("the photo is no JPEG of at most 4 megapixels")

func decodePhoto(photo []byte) (image.Image, error) {
	size, err := jpeg.DecodeConfig(bytes.NewReader(photo))
	if err != nil || size.Width*size.Height > maxShrunkPixels {
		return nil, errUnreadable
	}
	source, err := jpeg.Decode(bytes.NewReader(photo))
	if err != nil || source.Bounds().Empty() {
		return nil, errUnreadable
	}
	return source, nil
}

// shrink returns a JPEG of at most maxBytes with the heads around some faces, or with the whole photo if there are none.
func shrink(photo []byte, faces ...watchlist.Box) ([]byte, error) {
	source, err := decodePhoto(photo)
	if err != nil {
		return nil, err
	}
	var part image.Rectangle
	for _, face := range faces {
		part = part.Union(frameHead(face).Intersect(source.Bounds()))
	}
	if part.Empty() {
		part = source.Bounds()
	}
	long := max(part.Dx(), part.Dy())
	for side := min(long, maxSide); ; side = side * 7 / 8 {
		scaled := image.NewRGBA(image.Rect(0, 0, max(1, part.Dx()*side/long), max(1, part.Dy()*side/long)))
		draw.CatmullRom.Scale(scaled, scaled.Bounds(), source, part, draw.Src, nil)
		for quality := maxQuality; quality >= minQuality; quality -= qualityStep {
			var out bytes.Buffer
			if err := jpeg.Encode(&out, scaled, &jpeg.Options{Quality: quality}); err != nil || out.Len() <= maxBytes {
				return out.Bytes(), err
			}
		}
	}
}

// frameHead widens the detector's box, which reaches from the brows to the chin, by hair, ears and neck.
func frameHead(face watchlist.Box) image.Rectangle {
	width, height := face.Right-face.Left, face.Bottom-face.Top
	return image.Rect(face.Left-width*2/5, face.Top-height*3/4, face.Right+width*2/5, face.Bottom+height*2/5)
}
