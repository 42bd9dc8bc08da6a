package conditions

import (
	"image"
	"math"
	"slices"
)

// The faults are ways in which a photo is spoilt, and for which the face engine has no rule of its own.
const (
	Stamp   Condition = "stamp"
	Glare   Condition = "glare"
	Squeeze Condition = "squeeze"
	Lines   Condition = "lines"
	Stains  Condition = "stains"
	Writing Condition = "writing"
	Slant   Condition = "slant"
)

// Faults are all of them.
var Faults = []Condition{Stamp, Glare, Squeeze, Lines, Stains, Writing, Slant}

// pickSide returns -1 for the left of the photo, or 1 for its right.
func (c *canvas) pickSide() float64 { return float64(2*c.random.IntN(2) - 1) }

// drawStamp draws three violet circles beside a corner of the mouth.
func drawStamp(c *canvas) {
	atX, atY := c.pickSide()*c.pickBetween(0.5, 0.8), c.pickBetween(1, 1.3)
	ink := c.pickColour([]colour{{90, 40, 150}})
	c.paint(func(x, y float64, old colour) colour {
		away := math.Hypot(x-atX, y-atY)
		if slices.ContainsFunc([]float64{1.1, 0.95, 0.6}, func(radius float64) bool { return math.Abs(away-radius) < 0.04 }) {
			return old.mix(ink, 0.9)
		}
		return old
	})
}

// drawGlare lays a soft white ellipse over one eye.
func drawGlare(c *canvas) {
	atX := c.pickSide() * c.pickBetween(0.4, 0.6)
	c.paint(func(x, y float64, old colour) colour {
		return old.mix(grey(255), 0.85*min(1, 2.5*(1.2-math.Hypot((x-atX)/0.55, y/0.8))))
	})
}

// drawSqueeze narrows the photo, as a recorder does that stores a wide scene in a narrow frame.
func drawSqueeze(c *canvas) {
	share := c.pickBetween(0.5, 0.7)
	narrow := func(x int) int { return int(math.Round(share * float64(x))) }
	c.resize(image.Rect(0, 0, narrow(c.Rect.Dx()), c.Rect.Dy()))
	c.face.Left, c.face.Right = narrow(c.face.Left), narrow(c.face.Right)
}

// drawLines crosses the portrait with thin light waves, as a laminate's pattern does.
func drawLines(c *canvas) {
	down, right := math.Sincos(c.pickBetween(0, math.Pi))
	spacing, opacity := c.pickBetween(0.18, 0.32), c.pickBetween(0.6, 1)
	c.paint(func(x, y float64, old colour) colour {
		across := x*right + y*down + 0.08*math.Sin(5*(x*down-y*right))
		return old.mix(colour{215, 225, 235}, opacity*(1.5-math.Abs(math.Remainder(across, spacing))/0.012))
	})
}

// drawSlant shears the photo, as when a card is photographed from one corner.
func drawSlant(c *canvas) {
	lean := c.pickSide() * c.pickBetween(0.25, 0.5)
	middle := (c.face.Top + c.face.Bottom) / 2
	c.move(func(column, row int) (int, int) { return column + int(lean*float64(row-middle)), row })
}

// move gives each pixel the colour of another.
func (c *canvas) move(from func(column, row int) (int, int)) {
	was := slices.Clone(c.Pix)
	for row := range c.Rect.Dy() {
		for column := range c.Rect.Dx() {
			x, y := from(column, row)
			at := c.PixOffset(min(max(x, 0), c.Rect.Dx()-1), min(max(y, 0), c.Rect.Dy()-1))
			copy(c.Pix[c.PixOffset(column, row):], was[at:at+4])
		}
	}
}

// drawStains fades the print in blots, as water does.
func drawStains(c *canvas) {
	for range 5 {
		atX, atY, size := c.pickBetween(-1, 1), c.pickBetween(-0.6, 1.5), c.pickBetween(0.2, 0.45)
		c.paint(func(x, y float64, old colour) colour {
			return old.mix(colour{205, 180, 130}, 0.7*min(1, 5*(1-math.Hypot(x-atX, y-atY)/size)))
		})
	}
}

// drawWriting runs a signature in blue ink across the face.
func drawWriting(c *canvas) {
	line, slope, loops := c.pickBetween(0.2, 1), c.pickBetween(-0.4, 0.4), c.pickBetween(8, 14)
	c.paint(func(x, y float64, old colour) colour {
		height := 0.25 + 0.12*math.Sin(2.3*x)
		away := math.Abs(y-line-slope*x-height*math.Sin(loops*x)) / math.Hypot(1, height*loops*math.Cos(loops*x))
		return old.mix(colour{25, 45, 150}, 2*(1-away/0.035))
	})
}
