package face

import (
	"encoding/binary"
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
			r, g, b := p.sumSamples(f.locate(complex(float64(x), float64(y))), offsets)
			row[3*x], row[3*x+1], row[3*x+2] = uint8((r+n/2)/n), uint8((g+n/2)/n), uint8((b+n/2)/n)
		}
	}
	return out
}

// sumSamples adds up the bilinear colours at some offsets from a point. What lies outside the picture is grey.
func (p rgb) sumSamples(centre complex128, offsets []complex128) (r, g, b uint32) {
	const one, half, evenBytes = 256, 256 * 256 / 2, 0x00ff_00ff_00ff
	right, bottom, stride := float64(p.W-1), float64(p.H-1), uint64(3*p.W)
	for _, offset := range offsets {
		x, y := real(centre+offset), imag(centre+offset)
		if !(x >= 0 && y >= 0 && x < right && y < bottom) {
			r, g, b = r+128, g+128, b+128
			continue
		}
		column, row := uint64(int64(x*one)), uint64(int64(y*one))
		fx, fy := uint32(column%one), row%one
		// One word holds two pixels. The lower one is read two bytes early, so that it ends inside the picture.
		at := row/one*stride + column/one*3
		upper := binary.LittleEndian.Uint64(p.Pix[at : at+8 : at+8])
		at += stride - 2
		lower := binary.LittleEndian.Uint64(p.Pix[at:at+8:at+8]) >> 16
		// The rows are mixed in lanes of 16 bits.
		even := (upper&evenBytes)*(one-fy) + (lower&evenBytes)*fy      // left red, left blue, right green
		odd := (upper>>8&evenBytes)*(one-fy) + (lower>>8&evenBytes)*fy // left green, right red, right blue
		r += (uint32(uint16(even))*(one-fx) + uint32(odd)>>16*fx + half) >> 16
		g += (uint32(uint16(odd))*(one-fx) + uint32(even>>32)*fx + half) >> 16
		b += (uint32(even)>>16*(one-fx) + uint32(odd>>32)*fx + half) >> 16
	}
	return r, g, b
}
