package rows

import (
	"image"
	"image/color"
)

const (
	// maxWhole is the most pixels that a Canvas keeps at full size: a phone's usual 12 megapixels, with room.
	maxWhole = 13_000_000
	// maxReduced is the most pixels of a reduced picture, each of which takes three times as much memory while it is made.
	maxReduced = 7_000_000
)

// Canvas collects the pixels of a picture in any order, each once. A large picture is reduced by a whole factor, every
// square of pixels to its mean.
type Canvas struct {
	width, height, factor int
	out                   *image.YCbCr
	// sums holds red, green and blue for each pixel of out if the factor is above 1. They fit up to a factor of 16.
	sums []uint16
}

// chooseFactor returns the factor by which a picture is reduced, and its size then.
func chooseFactor(width, height int) (factor int, size image.Point) {
	factor, size = 1, image.Pt(width, height)
	for most := maxWhole; size.X*size.Y > most; most = maxReduced {
		factor++
		size = image.Pt((width+factor-1)/factor, (height+factor-1)/factor)
	}
	return factor, size
}

// CanvasBytes returns the memory that a Canvas for a picture takes.
func CanvasBytes(width, height int) int64 {
	factor, size := chooseFactor(width, height)
	if factor == 1 {
		return 3 * int64(size.X*size.Y)
	}
	return 9 * int64(size.X*size.Y)
}

// NewCanvas returns a canvas for a picture of at most 1,000 megapixels.
func NewCanvas(width, height int) *Canvas {
	factor, size := chooseFactor(width, height)
	c := &Canvas{width: width, height: height, factor: factor}
	c.out = image.NewYCbCr(image.Rectangle{Max: size}, image.YCbCrSubsampleRatio444)
	if factor > 1 {
		c.sums = make([]uint16, 3*size.X*size.Y)
	}
	return c
}

// Put adds pixels of row y, given as red, green and blue: the first at column x, the others step columns apart. Pixels
// outside the picture are dropped.
func (c *Canvas) Put(x, y, step int, rgb []byte) {
	if y < 0 || y >= c.height {
		return
	}
	for ; x < 0 && len(rgb) >= 3; x += step {
		rgb = rgb[3:]
	}
	row := y / c.factor * c.out.YStride
	if c.factor == 1 {
		for ; len(rgb) >= 3 && x < c.width; x, rgb = x+step, rgb[3:] {
			c.out.Y[row+x], c.out.Cb[row+x], c.out.Cr[row+x] = color.RGBToYCbCr(rgb[0], rgb[1], rgb[2])
		}
		return
	}
	// within counts the columns of a square, which spares a division for each pixel.
	at, within := 3*(row+x/c.factor), x%c.factor
	for ; len(rgb) >= 3 && x < c.width; x, rgb = x+step, rgb[3:] {
		sum := c.sums[at : at+3 : at+3]
		sum[0] += uint16(rgb[0])
		sum[1] += uint16(rgb[1])
		sum[2] += uint16(rgb[2])
		for within += step; within >= c.factor; within -= c.factor {
			at += 3
		}
	}
}

// Finish returns the picture. The canvas takes no pixels afterwards.
func (c *Canvas) Finish() *image.YCbCr {
	width := c.out.YStride
	for i := range len(c.sums) / 3 {
		// The last squares of a row or column may be cut.
		n := min(c.factor, c.width-i%width*c.factor) * min(c.factor, c.height-i/width*c.factor)
		mean := func(channel int) uint8 { return uint8((int(c.sums[3*i+channel]) + n/2) / n) }
		c.out.Y[i], c.out.Cb[i], c.out.Cr[i] = color.RGBToYCbCr(mean(0), mean(1), mean(2))
	}
	c.sums = nil
	return c.out
}
