package conditions

import (
	"image"
	"math/rand/v2"

	"golang.org/x/image/draw"

	"vigie/watchlist"
)

// In the engine's box, the eyes of a mean face are eyeSpan of its width apart, and eyeLine of its height below the top.
const eyeSpan, eyeLine = 0.41, 0.29

// canvas is a photo that is being drawn on.
type canvas struct {
	*image.RGBA
	face    watchlist.Box
	random  *rand.Rand
	quality int // of the JPEG that it becomes
}

// colour holds red, green and blue levels from 0 to 255.
type colour [3]float64

func grey(level float64) colour { return colour{level, level, level} }

func (c colour) luma() float64 { return 0.299*c[0] + 0.587*c[1] + 0.114*c[2] }

func (c colour) scale(by float64) colour { return colour{c[0] * by, c[1] * by, c[2] * by} }

// mix lays a share of another colour over c. The share is held between 0 and 1.
func (c colour) mix(other colour, share float64) colour {
	share = min(max(share, 0), 1)
	for i := range c {
		c[i] += share * (other[i] - c[i])
	}
	return c
}

func (c *canvas) pickBetween(low, high float64) float64 { return low + (high-low)*c.random.Float64() }

func (c *canvas) pickColour(among []colour) colour {
	picked := among[c.random.IntN(len(among))]
	for i := range picked {
		picked[i] *= c.pickBetween(0.92, 1.08)
	}
	return picked
}

// eyeDistance is in pixels.
func (c *canvas) eyeDistance() float64 { return eyeSpan * float64(c.face.Right-c.face.Left) }

// paint replaces every pixel. The brush gets its place in eye distances, to the right of and below the point between the eyes.
func (c *canvas) paint(brush func(x, y float64, old colour) colour) {
	middle := float64(c.face.Left+c.face.Right) / 2
	eyes := float64(c.face.Top) + eyeLine*float64(c.face.Bottom-c.face.Top)
	step := 1 / c.eyeDistance()
	for row := range c.Rect.Dy() {
		for column := range c.Rect.Dx() {
			pixel := c.Pix[c.PixOffset(column, row):]
			old := colour{float64(pixel[0]), float64(pixel[1]), float64(pixel[2])}
			for i, level := range brush((float64(column)-middle)*step, (float64(row)-eyes)*step, old) {
				pixel[i] = uint8(min(max(int(level+0.5), 0), 255))
			}
		}
	}
}

// shrinkTo reduces the picture until the eyes are so many pixels apart, and returns the factor. It leaves the box as it is.
func (c *canvas) shrinkTo(eyeDistance float64) float64 {
	factor := min(eyeDistance/c.eyeDistance(), 1)
	c.resize(image.Rect(0, 0, max(int(factor*float64(c.Rect.Dx())), 1), max(int(factor*float64(c.Rect.Dy())), 1)))
	return factor
}

func (c *canvas) resize(to image.Rectangle) {
	resized := image.NewRGBA(to)
	draw.BiLinear.Scale(resized, to, c.RGBA, c.Rect, draw.Src, nil)
	c.RGBA = resized
}
