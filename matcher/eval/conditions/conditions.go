package conditions

import (
	"bytes"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	_ "image/png" // Some portraits are PNG files.
	"math/rand/v2"

	"vigie/watchlist"
)

// Condition names one way in which a photo is poor.
type Condition string

// The conditions.
const (
	Dusk       Condition = "dusk"
	Backlight  Condition = "backlight"
	Shake      Condition = "shake"
	Sunglasses Condition = "sunglasses"
	Cloth      Condition = "cloth"
	Photocopy  Condition = "photocopy"
	Thumbnail  Condition = "thumbnail"
)

// OfTraveller are the conditions of a live photo, OfReference those of a listed one, and All both.
var (
	OfTraveller = []Condition{Dusk, Backlight, Shake, Sunglasses, Cloth}
	OfReference = []Condition{Photocopy, Thumbnail}
	All         = []Condition{Dusk, Backlight, Shake, Sunglasses, Cloth, Photocopy, Thumbnail}
)

var drawings = map[Condition]func(*canvas){
	Dusk: drawDusk, Backlight: drawBacklight, Shake: drawShake, Sunglasses: drawSunglasses, Cloth: drawCloth,
	Photocopy: drawPhotocopy, Thumbnail: drawThumbnail,
	Stamp: drawStamp, Glare: drawGlare, Squeeze: drawSqueeze, Lines: drawLines, Stains: drawStains,
	Writing: drawWriting, Slant: drawSlant,
}

// Draw returns an upright JPEG or PNG photo in the condition, as a JPEG, and the face's box in it. The box given is the one that the
// engine reports. Only a change of size moves it. The same arguments give the same bytes.
func (c Condition) Draw(photo []byte, face watchlist.Box, seed uint64) ([]byte, watchlist.Box, error) {
	drawing, known := drawings[c]
	if !known {
		return nil, face, fmt.Errorf("draw %q: no such condition; use one of %v", c, All)
	}
	if face.Right <= face.Left || face.Bottom <= face.Top {
		return nil, face, fmt.Errorf("draw %s: the face's box is empty", c)
	}
	decoded, _, err := image.Decode(bytes.NewReader(photo))
	if err != nil {
		return nil, face, fmt.Errorf("draw %s: %w", c, err)
	}
	sheet := &canvas{RGBA: image.NewRGBA(decoded.Bounds()), face: face, random: rand.New(rand.NewPCG(seed, 1)), quality: 88}
	draw.Draw(sheet.RGBA, sheet.Rect, decoded, image.Point{}, draw.Src)
	drawing(sheet)
	var out bytes.Buffer
	err = jpeg.Encode(&out, sheet.RGBA, &jpeg.Options{Quality: sheet.quality})
	return out.Bytes(), sheet.face, err
}
