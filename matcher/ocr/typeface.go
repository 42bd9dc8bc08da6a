package ocr

import (
	"bytes"
	_ "embed"
	"fmt"
	"image"
	"image/png"
	"strings"
	"sync"

	"golang.org/x/image/draw"

	"vigie/watchlist/mrz"
)

// glyphs.py renders this picture of OCR-B from Debian's fonts-ocr-b 0.3, because x/image cannot read that font's 8 and <. The shapes
// are by Norbert Schwarz, who permits use, change and distribution without limitation. Matthew Skala made the font of them and put his
// work in the public domain.
//
//go:embed glyphs.png
var sheetFile []byte

// glyphSheet shows mrz.Characters side by side, white on black.
var glyphSheet = sync.OnceValue(func() *image.Gray {
	img, err := png.Decode(bytes.NewReader(sheetFile))
	if err != nil {
		panic(fmt.Errorf("decode the embedded OCR-B glyphs: %w", err))
	}
	return img.(*image.Gray)
})

// DrawCharacters returns the ink of each character of a text, in cells of pitch by height pixels. A digit lies
// in the middle of its cell. The text consists of mrz.Characters, and height is at most 1.5 pitches.
func DrawCharacters(text string, pitch, height int) []*image.Alpha {
	glyphs := glyphSheet()
	sheetPitch := glyphs.Rect.Dx() / len(mrz.Characters)
	margin := (glyphs.Rect.Dy() - height*sheetPitch/pitch) / 2
	cells := make([]*image.Alpha, len(text))
	for i := range cells {
		left := sheetPitch * strings.IndexByte(mrz.Characters, text[i])
		scaled := image.NewRGBA(image.Rect(0, 0, pitch, height))
		draw.BiLinear.Scale(scaled, scaled.Rect, glyphs, image.Rect(left, margin, left+sheetPitch, glyphs.Rect.Dy()-margin), draw.Src, nil)
		cells[i] = image.NewAlpha(scaled.Rect)
		for j := range cells[i].Pix {
			cells[i].Pix[j] = scaled.Pix[4*j]
		}
	}
	return cells
}
