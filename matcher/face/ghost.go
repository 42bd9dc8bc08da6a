package face

import (
	"image"
	"math"
	"math/cmplx"

	"vigie/matcher/face/dlib"
)

// A document's page often repeats its portrait as a ghost image: the same photograph, smaller or paler. The two are told
// from two persons by their pixels, not by their templates, so that look-alikes are never taken for one.
const (
	// mostGhosts is how many ghost images a page may have.
	mostGhosts = 3
	// samePhotograph is the correlation of two faces' details from which they are copies of one photograph. Of 193
	// simulated ghost images of London and Nigerian portraits, 184 reached it; of 2,244 pairs of other photos none passed 0.73.
	samePhotograph = 0.8
	// paler is the share of the portrait's contrast, and smaller that of its size, that a ghost image has at most.
	paler, smaller = 0.85, 0.75
	// detailSide is the side to which a chip is reduced, and detailShift how far two chips may be out of line there.
	detailSide, detailShift = 50, 3
)

// printedFace is what tells a portrait from its ghost image.
type printedFace struct {
	size     float64 // the distance of the outer corners of the eyes, in pixels; boxes come in steps of a fifth
	contrast float64 // the standard deviation of the face's luma
	luma     plane   // of the chip
}

// dropGhosts returns the portrait alone if all other faces are its ghost images, and otherwise the faces as they came.
func (j *job) dropGhosts(worker encoder, found []dlib.Detection, seen, fine view) ([]dlib.Detection, error) {
	if len(found) < 2 || len(found) > 1+mostGhosts {
		return found, nil
	}
	defer j.lap(StageAlign)
	faces, portrait := make([]printedFace, len(found)), 0
	for i, f := range found {
		var err error
		if faces[i], err = measurePrintedFace(worker, fine.Pixels, seen.between(f.Box, fine)); err != nil {
			return nil, err
		}
		if faces[i].size*faces[i].contrast > faces[portrait].size*faces[portrait].contrast {
			portrait = i
		}
	}
	for i, f := range faces {
		if i != portrait && !f.isGhostOf(faces[portrait]) {
			return found, nil
		}
	}
	return found[portrait : portrait+1], nil
}

func measurePrintedFace(worker encoder, p dlib.Pixels, box image.Rectangle) (printedFace, error) {
	face, err := worker.Align(p, box)
	if err != nil {
		return printedFace{}, err
	}
	chip, err := worker.Steady(p, box)
	if err != nil {
		return printedFace{}, err
	}
	eyes := face.Points[0].Sub(face.Points[2])
	return printedFace{
		size: math.Hypot(float64(eyes.X), float64(eyes.Y)), contrast: math.Sqrt(lightOf(chip).variance),
		luma: rgb{chip}.luma(image.Rect(0, 0, chip.W, chip.H)),
	}, nil
}

func (f printedFace) isGhostOf(portrait printedFace) bool {
	return (f.contrast <= paler*portrait.contrast || f.size <= smaller*portrait.size) &&
		correlateDetails(portrait.luma, f.luma) >= samePhotograph
}

// correlateDetails returns the best correlation of two chips' details, up to 1. Landmarks are unsure in a pale print, so
// it tries small turns, scales and shifts.
func correlateDetails(a, b plane) (best float64) {
	fixed := extractDetails(a, 1)
	for scale := -3.0; scale <= 3; scale++ {
		for turn := -2.0; turn <= 2; turn++ {
			moved := extractDetails(b, cmplx.Rect(1+0.04*scale, 0.05*turn))
			for dy := -detailShift; dy <= detailShift; dy++ {
				for dx := -detailShift; dx <= detailShift; dx++ {
					best = max(best, fixed.correlate(moved, dx, dy))
				}
			}
		}
	}
	return best
}

// details says how much brighter each pixel of a chip is than those two pixels away. That leaves out the shading that all
// faces share.
type details [detailSide][detailSide]float64

// extractDetails returns the details of a chip that is turned and scaled about its centre by a complex factor.
func extractDetails(chip plane, factor complex128) *details {
	var moved, out details
	const centre = complex(detailSide/2, detailSide/2)
	for y := range detailSide {
		for x := range detailSide {
			at := (centre + factor*(complex(float64(x), float64(y))-centre)) * dlib.ChipSide / detailSide
			for i := range 9 { // The mean of 3 x 3 pixels of the chip.
				col, row := int(math.Round(real(at)))+i%3, int(math.Round(imag(at)))+i/3
				moved[y][x] += float64(chip.row(min(max(row, 0), chip.h-1))[min(max(col, 0), chip.w-1)]) / 9
			}
		}
	}
	for y := 2; y < detailSide-2; y++ {
		for x := 2; x < detailSide-2; x++ {
			out[y][x] = 4*moved[y][x] - moved[y][x-2] - moved[y][x+2] - moved[y-2][x] - moved[y+2][x]
		}
	}
	return &out
}

// correlate returns the correlation with other details that are shifted by dx and dy.
func (d *details) correlate(other *details, dx, dy int) float64 {
	const margin = detailShift + 2
	var ab, aa, bb float64
	for y := margin; y < detailSide-margin; y++ {
		for x := margin; x < detailSide-margin; x++ {
			a, b := d[y][x], other[y+dy][x+dx]
			ab, aa, bb = ab+a*b, aa+a*a, bb+b*b
		}
	}
	if aa*bb == 0 {
		return 0
	}
	return ab / math.Sqrt(aa*bb)
}
