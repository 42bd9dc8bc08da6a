package face

import (
	"image"
	"math"
	"math/cmplx"
)

const (
	// portraitSearchScale is the pixels for a character pitch (2.54 mm) at which a page is searched. A
	// face of 15 mm then has the 80 px that the detector needs.
	portraitSearchScale = 13.5
	// maxPortraitWidth is the width of the largest portrait that is cut out, in pixels.
	maxPortraitWidth = 480
)

// pageArea is a rectangle of the upright page, in character pitches from the middle of the zone's first character.
type pageArea struct{ left, top, width, height float64 }

// cutPortrait returns the largest face above the zone as an upright JPEG, or nil if there is none.
// Ghost images are smaller than the portrait. It looks first on the left, where Doc 9303 puts the portrait.
func (e *Engine) cutPortrait(worker encoder, p page) ([]byte, error) {
	columns := float64(len(p.zone.Lines[0]))
	height := 0.66 * columns
	areas := []pageArea{{-4, -height, 0.45*columns + 4, height}, {0.25 * columns, -height, 0.75*columns + 3, height}}
	for _, area := range areas {
		found, err := e.detect(worker, p.straighten(area, portraitSearchScale).Pixels)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			continue
		}
		frame := area.framePortrait(largestFirst(found)[0].Box)
		scale := min(max(cmplx.Abs(p.zone.Across), 1.5*portraitSearchScale), maxPortraitWidth/frame.width)
		return p.straighten(frame, scale).picture().encode()
	}
	return nil, nil
}

// framePortrait returns the area of head and shoulders around a face that was found in a.
func (a pageArea) framePortrait(face image.Rectangle) pageArea {
	side := float64(face.Dx()) / portraitSearchScale
	left, top := a.left+float64(face.Min.X)/portraitSearchScale, a.top+float64(face.Min.Y)/portraitSearchScale
	return pageArea{left - 0.35*side, top - 0.65*side, 1.7 * side, 2.15 * side}
}

// straighten returns an area of the page upright, with scale pixels for a character pitch. What lies
// outside the picture is grey.
func (p page) straighten(area pageArea, scale float64) rgb {
	out := newRGB(int(math.Ceil(area.width*scale)), int(math.Ceil(area.height*scale)))
	across, down := p.zone.Across/complex(scale, 0), p.zone.Down/complex(scale, 0)
	start := p.zone.Origin + p.zone.Across*complex(area.left, 0) + p.zone.Down*complex(area.top, 0)
	for y := range out.H {
		row, at := out.row(y), start+down*complex(float64(y), 0)
		for x := range out.W {
			r, g, b := p.pixels.sumSamples(at, []complex128{0})
			row[3*x], row[3*x+1], row[3*x+2] = uint8(r), uint8(g), uint8(b)
			at += across
		}
	}
	return out
}
