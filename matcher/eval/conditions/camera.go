package conditions

import (
	"math"
	"slices"
)

// drawDusk lowers the levels, tints them and adds the sensor's noise.
func drawDusk(c *canvas) {
	gain := c.pickBetween(0.18, 0.38)
	noise := c.pickBetween(2, 6)
	warmth := c.pickBetween(-0.15, 0.15)
	tint := colour{1 + warmth, 1, 1 - warmth}
	c.paint(func(_, _ float64, old colour) colour {
		for i := range old {
			old[i] = old[i]*gain*tint[i] + noise*c.random.NormFloat64()
		}
		return old
	})
}

// drawBacklight burns the background out, and leaves head and shoulders dim behind a veil of glare.
func drawBacklight(c *canvas) {
	gain := c.pickBetween(0.22, 0.45)
	glare := c.pickBetween(3, 35)
	sky := c.pickBetween(0.7, 1)
	width := c.pickBetween(1.25, 1.6)
	edge := c.pickBetween(0.1, 0.35)
	noise := c.pickBetween(1, 3)
	c.paint(func(x, y float64, old colour) colour {
		head := math.Hypot(x/width, (y-0.2)/2.1)
		shoulders := math.Hypot(x/3.2, (y-5)/3)
		veil := glare + noise*c.random.NormFloat64()
		dim := colour{old[0]*gain + veil, old[1]*gain + veil, old[2]*gain + veil}
		return dim.mix(old.mix(grey(270), sky), (min(head, shoulders)-0.95)/edge)
	})
}

// drawShake smears the photo along a line.
func drawShake(c *canvas) {
	length := c.pickBetween(0.14, 0.3) * c.eyeDistance()
	down, right := math.Sincos(c.pickBetween(0, math.Pi))
	steps := min(int(length)+2, 24)
	width, height := c.Rect.Dx(), c.Rect.Dy()
	still := slices.Clone(c.Pix)
	sums := make([]int, 4*width)
	for row := range height {
		clear(sums)
		for step := range steps {
			along := length * (float64(step)/float64(steps-1) - 0.5)
			dx, dy := int(math.Round(along*right)), int(math.Round(along*down))
			line := still[min(max(row+dy, 0), height-1)*c.Stride:]
			for column := range width {
				from := 4 * min(max(column+dx, 0), width-1)
				for i, level := range line[from : from+4] {
					sums[4*column+i] += int(level)
				}
			}
		}
		for i, sum := range sums {
			c.Pix[row*c.Stride+i] = uint8(sum / steps)
		}
	}
	noise := c.pickBetween(0, 1.5)
	c.paint(func(_, _ float64, old colour) colour {
		grain := noise * c.random.NormFloat64()
		return colour{old[0] + grain, old[1] + grain, old[2] + grain}
	})
}
