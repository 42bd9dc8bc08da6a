package onnx

import "math"

// tap is one pixel's share in a pixel of a scaled row.
type tap struct {
	from   int
	weight float32
}

// cubicTaps returns the taps of each pixel of a row of Side pixels that is scaled to side, by Keys's cubic convolution
// with a = -0.75. The kernel widens when the row shrinks, and the pixels at the edge are repeated.
func cubicTaps(side int) [][]tap {
	const a = -0.75
	step := float64(Side) / float64(side)
	width := max(step, 1)
	out := make([][]tap, side)
	for i := range out {
		centre := float64((float64(i)+0.5)*step) - 0.5
		var sum float32
		for at := math.Ceil(centre - 2*width); at < centre+2*width; at++ {
			d := math.Abs(at-centre) / width
			weight := float32(a * (d - 1) * (d - 2) * (d - 2))
			if d < 1 {
				weight = float32(((a+2)*d-(a+3))*d*d + 1)
			}
			out[i], sum = append(out[i], tap{min(max(int(at), 0), Side-1), weight}), sum+weight
		}
		for k := range out[i] {
			out[i][k].weight /= sum
		}
	}
	return out
}

// scale returns the chip's levels, in the same order, for a picture with another side.
func (c *Chip) scale(side int) []float32 {
	if side == Side {
		return c[:]
	}
	taps := cubicTaps(side)
	return scaleRows(scaleRows(c[:], taps), taps)
}

// scaleRows scales rows of Side pixels and returns them as columns, so that a second call scales the other axis and
// turns the picture back.
func scaleRows(levels []float32, taps [][]tap) []float32 {
	rows := len(levels) / (3 * Side)
	out := make([]float32, 3*rows*len(taps))
	for y := range rows {
		for x, pixel := range taps {
			var r, g, b float32
			for _, t := range pixel {
				from := levels[3*(y*Side+t.from):][:3]
				r, g, b = r+float32(t.weight*from[0]), g+float32(t.weight*from[1]), b+float32(t.weight*from[2])
			}
			to := out[3*(x*rows+y):][:3]
			to[0], to[1], to[2] = r, g, b
		}
	}
	return out
}
