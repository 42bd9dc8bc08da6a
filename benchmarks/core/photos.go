package core

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"

	"golang.org/x/image/draw"

	"vigie/benchmarks"
)

// photo is a picture as it is asked about.
type photo struct {
	what string
	file []byte
	body json.RawMessage
	// perFace is how many queries follow one run of go-face, whose passes over
	// large pictures take seconds.
	perFace int
}

// makePhotos gives the 512 px portrait, and the same face in a 12-megapixel
// picture as a phone takes it.
func makePhotos(portrait []byte) ([]photo, error) {
	src, err := jpeg.Decode(bytes.NewReader(portrait))
	if err != nil {
		return nil, fmt.Errorf("decode the portrait: %w", err)
	}
	out := []photo{{what: "512 px portrait, JPEG", perFace: 1}, {what: "12-megapixel JPEG, 4000x3000", perFace: 10}}
	for i, size := range []struct{ w, h, margin int }{{512, 512, 0}, {4000, 3000, 500}} {
		p := &out[i]
		if p.file, err = canvas(src, size.w, size.h, size.margin); err != nil {
			return nil, err
		}
		p.what += fmt.Sprintf(", %d kB", len(p.file)/1000)
		p.body = benchmarks.EncodeJSON(map[string]any{
			"photos":  []map[string]any{{"image": base64.StdEncoding.EncodeToString(p.file)}},
			"purpose": "test", "reason": "benchmark", "limit": 10,
		})
	}
	return out, nil
}

// canvas scales the portrait into the middle of a w x h picture, keeping its
// proportions, with a margin above and below.
func canvas(src image.Image, w, h, margin int) ([]byte, error) {
	dst := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(dst, dst.Bounds(), image.NewUniform(color.Gray{Y: 150}), image.Point{}, draw.Src)
	sh := h - 2*margin
	sw := src.Bounds().Dx() * sh / src.Bounds().Dy()
	if sw > w {
		sw, sh = w, src.Bounds().Dy()*w/src.Bounds().Dx()
	}
	at := image.Rect((w-sw)/2, (h-sh)/2, (w-sw)/2+sw, (h-sh)/2+sh)
	draw.CatmullRom.Scale(dst, at, src, src.Bounds(), draw.Src, nil)
	var out bytes.Buffer
	if err := jpeg.Encode(&out, dst, &jpeg.Options{Quality: 92}); err != nil {
		return nil, fmt.Errorf("encode the picture: %w", err)
	}
	return out.Bytes(), nil
}
