package search

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/jpeg"

	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"vigie/watchlist"
)

const (
	// headSide is the side of a printed head's square frame, in pixels.
	headSide = 600
	// eyeShare is the distance between the eyes as a share of that side, as in the console's heads.ts.
	eyeShare = 0.21
)

// FaceFinder is the part of the face engine that CutHead needs.
type FaceFinder interface {
	ConvertToJPEG(ctx context.Context, photo []byte) ([]byte, error)
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
}

// CutHead returns a square JPEG in which a photo's head has the common size. It returns the photo itself unless the engine finds
// exactly one face, and a usable one.
func CutHead(ctx context.Context, engine FaceFinder, photo []byte) []byte {
	upright, err := engine.ConvertToJPEG(ctx, photo)
	if err != nil {
		return photo
	}
	// The engine passes over small bystanders, of whom one may be meant. An empty box picks no face, and its refusal lists them all.
	_, err = engine.Judge(ctx, watchlist.Photo{Bytes: upright, Face: &watchlist.Box{}}, false)
	if refusal, refused := errors.AsType[*watchlist.FaceError](err); !refused || len(refusal.Boxes) != 1 {
		return photo
	}
	face, err := engine.Judge(ctx, watchlist.Photo{Bytes: upright}, false)
	if err != nil {
		return photo
	}
	head, err := drawHead(upright, face.Box, face.Quality.InterEye)
	if err != nil {
		return photo
	}
	return head
}

// drawHead centres a head in the frame, which stays white beyond the photo's edges.
func drawHead(photo []byte, face watchlist.Box, eyeDistance float64) ([]byte, error) {
	source, err := decodePhoto(photo)
	if err != nil {
		return nil, err
	}
	scale := eyeShare * headSide / max(eyeDistance, 1)
	x := float64(face.Left+face.Right) / 2
	y := float64(face.Top+face.Bottom)/2 - eyeDistance/4
	frame := image.NewRGBA(image.Rect(0, 0, headSide, headSide))
	draw.Draw(frame, frame.Bounds(), image.White, image.Point{}, draw.Src)
	toFrame := f64.Aff3{scale, 0, headSide/2 - scale*x, 0, scale, headSide/2 - scale*y}
	draw.CatmullRom.Transform(frame, toFrame, source, source.Bounds(), draw.Src, nil)
	var out bytes.Buffer
	err = jpeg.Encode(&out, frame, &jpeg.Options{Quality: maxQuality})
	return out.Bytes(), err
}
