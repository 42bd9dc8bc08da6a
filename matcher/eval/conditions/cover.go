package conditions

import "math"

var (
	lensColours  = []colour{{8, 8, 8}, {18, 18, 22}, {45, 28, 18}, {20, 34, 28}, {25, 35, 70}, {42, 42, 46}}
	frameColours = []colour{{10, 10, 10}, {20, 18, 18}, {60, 35, 20}, {170, 150, 100}}
	clothColours = []colour{
		{30, 35, 85}, {230, 228, 222}, {22, 22, 25}, {195, 180, 150}, {110, 160, 205}, {60, 90, 55}, {130, 35, 45}, {125, 125, 125},
	}
)

// drawSunglasses draws two tinted lenses, from round to square, with a reflection and a frame.
func drawSunglasses(c *canvas) {
	lens, frame := c.pickColour(lensColours), c.pickColour(frameColours)
	width, height := c.pickBetween(0.4, 0.48), c.pickBetween(0.27, 0.38)
	corners := c.pickBetween(2, 4)
	opacity := c.pickBetween(0.82, 1.05)
	rim := c.pickBetween(0.7, 0.95)
	shine := max(c.pickBetween(-0.15, 0.35), 0)
	shineX, shineY := c.pickBetween(-0.25, 0.25), c.pickBetween(-0.2, 0.2)
	c.paint(func(x, y float64, old colour) colour {
		if math.Abs(x) > 1.12 || math.Abs(y) > 0.5 {
			return old
		}
		x -= math.Copysign(0.53, x)
		radius := math.Pow(math.Abs(x)/width, corners) + math.Pow(math.Abs(y-0.05)/height, corners)
		switch {
		case radius < rim:
			return old.mix(lens, opacity).mix(grey(230), shine*(1-math.Hypot(x-shineX, y-shineY)/0.25))
		case radius < 1 || math.Abs(y+0.08) < 0.04:
			return frame
		}
		return old
	})
}

// drawCloth wraps the head in a folded cloth that leaves a slit from the brows to somewhere on the nose.
func drawCloth(c *canvas) {
	cloth := c.pickColour(clothColours)
	top, bottom := c.pickBetween(-0.6, -0.35), c.pickBetween(0.4, 0.85)
	sag, slant := c.pickBetween(-0.15, 0.15), c.pickBetween(-0.4, 0.4)
	folds, depth := c.pickBetween(7, 24), c.pickBetween(0, 0.18)
	weave := c.pickBetween(0, 0.05)
	c.paint(func(x, y float64, old colour) colour {
		inSlit := y > top+0.1*x*x && y < bottom+sag*x*x && math.Abs(x) < 1.1
		if inSlit || math.Hypot(x/1.5, (y-0.35)/2.3) > 1 {
			return old
		}
		phase := folds * (y + slant*x + 0.2*x*x)
		shade := 1 - 0.1*x*x + depth*math.Sin(phase+math.Sin(0.43*phase+2*x))
		return cloth.scale(shade + weave*c.random.NormFloat64())
	})
}
