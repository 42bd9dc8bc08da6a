package condition

import (
	"image"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

const side = dlib.ChipSide / 2

// The zones of a face, whose eyes are at (24, 24) and (50, 24). None reaches the hair, a cap or the edge of a headscarf.
var (
	eyesZone   = image.Rect(13, 16, 61, 36)
	mouthZone  = image.Rect(21, 38, 53, 62)
	cheeksZone = image.Rect(22, 35, 52, 43)
	bridgeZone = image.Rect(33, 22, 41, 34)
	middleZone = image.Rect(20, 18, 54, 46)
	wholeZone  = image.Rect(18, 16, 56, 60)
)

// colour holds red, green and blue levels from 0 to 255.
type colour [3]float64

func (c colour) luma() float64 { return 0.299*c[0] + 0.587*c[1] + 0.114*c[2] }

func (c colour) sum() float64 { return c[0] + c[1] + c[2] }

// face is a chip with its luma at half the size, which leaves out most of the sensor's noise.
type face struct {
	chip dlib.Pixels
	luma [side][side]float64
}

func halveChip(chip dlib.Pixels) *face {
	f := &face{chip: chip}
	for y := range 2 * side {
		for x := range 2 * side {
			pixel := chip.Pix[3*(y*chip.W+x):]
			f.luma[y/2][x/2] += (0.299*float64(pixel[0]) + 0.587*float64(pixel[1]) + 0.114*float64(pixel[2])) / 4
		}
	}
	return f
}

func (f *face) describe() Features {
	detail := f.describeBlur()
	return Features{
		watchlist.ComponentEyesCover:  f.describeCover(eyesZone, cheeksZone),
		watchlist.ComponentMouthCover: f.describeCover(mouthZone, bridgeZone),
		watchlist.ComponentBlur:       detail,
		watchlist.ComponentPhotocopy:  append(f.describeTones(), detail...),
	}
}

// averageColour returns a zone's colour, raised by two levels so that black can be divided by.
func (f *face) averageColour(zone image.Rectangle) (mean colour) {
	var sums [3]int
	for y := 2 * zone.Min.Y; y < 2*zone.Max.Y; y++ {
		for x := 2 * zone.Min.X; x < 2*zone.Max.X; x++ {
			for i := range sums {
				sums[i] += int(f.chip.Pix[3*(y*f.chip.W+x)+i])
			}
		}
	}
	for i, sum := range sums {
		mean[i] = 2 + float64(sum)/float64(4*zone.Dx()*zone.Dy())
	}
	return mean
}

// hasColour reports whether the face has more of a hue than yellowed paper.
func (f *face) hasColour() bool {
	const paperHue = 0.08
	return compareHues(f.averageColour(middleZone), colour{1, 1, 1}) > paperHue
}
