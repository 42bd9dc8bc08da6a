package face

import (
	"math"
	"math/cmplx"
)

// placement is the place of a cut in a picture, turned and scaled. Points are x+iy in pixels.
type placement struct {
	origin complex128 // where the cut's first pixel lies
	step   complex128 // the way from there to the next one of its row
}

// locate maps a point of the cut to the picture.
func (f placement) locate(at complex128) complex128 { return f.origin + f.step*at }

// fitPlacement returns the placement that brings points of a cut to those of a picture with the least squares.
func fitPlacement(cut, picture [5]complex128) placement {
	from, to := findCentre(cut), findCentre(picture)
	var product, square complex128
	for i := range cut {
		product += (picture[i] - to) * cmplx.Conj(cut[i]-from)
		square += (cut[i] - from) * cmplx.Conj(cut[i]-from)
	}
	step := product / square
	return placement{origin: to - step*from, step: step}
}

// cutSquare returns a square cut. Where it is smaller than what it shows, each pixel is the mean of several samples.
// What lies outside the picture is grey.
func (p rgb) cutSquare(f placement, side int) rgb {
	fine := min(max(int(math.Round(cmplx.Abs(f.step))), 1), 3)
	var offsets []complex128
	for i := range fine * fine {
		within := complex(float64(i%fine)+0.5, float64(i/fine)+0.5) / complex(float64(fine), 0)
		offsets = append(offsets, f.step*(within-(0.5+0.5i)))
	}
	out, n := newRGB(side, side), uint32(len(offsets))
	for y := range side {
		row := out.row(y)
		for x := range side {
			at := f.locate(complex(float64(x), float64(y)))
			r, g, b := n/2, n/2, n/2
			for _, offset := range offsets {
				var sample [3]byte
				p.interpolate(sample[:], real(at+offset), imag(at+offset))
				r, g, b = r+uint32(sample[0]), g+uint32(sample[1]), b+uint32(sample[2])
			}
			row[3*x], row[3*x+1], row[3*x+2] = uint8(r/n), uint8(g/n), uint8(b/n)
		}
	}
	return out
}
