package conditions

import (
	"math"

	"vigie/watchlist"
)

// drawPhotocopy takes colour and fine detail away, and leaves a few hard tones with the toner's grain.
func drawPhotocopy(c *canvas) {
	whole := c.Rect
	c.shrinkTo(c.pickBetween(26, 42))
	c.resize(whole)
	var sum, count float64
	c.paint(func(x, y float64, old colour) colour {
		if math.Abs(x) < 0.8 && math.Abs(y-0.5) < 0.9 {
			sum += old.luma()
			count++
		}
		return old
	})
	mean := sum / max(count, 1)
	middle := (mean + c.pickBetween(110, 170)) / 2
	contrast := c.pickBetween(1.4, 2.1)
	tone := c.pickBetween(25, 60)
	grain := c.pickBetween(4, 14)
	paper := c.pickBetween(230, 255)
	c.paint(func(_, _ float64, old colour) colour {
		level := middle + contrast*(old.luma()-mean) + grain*c.random.NormFloat64()
		return grey(min(max(tone*math.Round(level/tone), 15), paper))
	})
	c.quality = 70
}

// drawThumbnail leaves about 26 px between the eyes, at JPEG quality 40.
func drawThumbnail(c *canvas) {
	factor := c.shrinkTo(26)
	scale := func(v int) int { return int(math.Round(factor * float64(v))) }
	c.face = watchlist.Box{Left: scale(c.face.Left), Top: scale(c.face.Top), Right: scale(c.face.Right), Bottom: scale(c.face.Bottom)}
	c.quality = 40
}
