package ocrtest

import (
	"bytes"
	"image"
	"image/jpeg"
	"math"
	"math/cmplx"
	"math/rand/v2"
)

// Camera holds the limits within which a photo's faults are drawn, each uniformly.
type Camera struct {
	// Width and Height are the photo's, in pixels, before its quarter turn.
	Width, Height int
	// Tilt bounds the page's angle to the sensor around each of two axes, and Roll its angle in the picture, in degrees.
	Tilt, Roll float64
	// Blur bounds the deviation of the lens's blur, and Shake the length of a motion, in pixels.
	Blur, Shake float64
	// Glare bounds the share of the way to white at the centre of a bright spot. From 1 on, the spot hides the print.
	Glare float64
	// Noise bounds the deviation of the sensor's noise, in grey levels.
	Noise float64
}

// Tablet is a cheap tablet in an officer's hand.
var Tablet = Camera{Width: 1600, Height: 1200, Tilt: 20, Roll: 10, Blur: 2.5, Shake: 5, Glare: 0.95, Noise: 6}

// Photograph returns a JPEG of a page on a desk, turned by any number of quarter turns. Half of the
// bright spots lie on the page's lower part, where the zone is.
func (c Camera) Photograph(random *rand.Rand, page *image.Gray) []byte {
	levels, toPhoto := c.project(random, page)
	sigma := between(random, 0.5, c.Blur)
	levels = c.smear(c.smear(levels, 1, gaussian(sigma)), 1i, gaussian(sigma))
	shake := make([]float32, 1+int(between(random, 0, c.Shake)))
	for i := range shake {
		shake[i] = 1 / float32(len(shake))
	}
	levels = c.smear(levels, cmplx.Rect(1, between(random, 0, math.Pi)), shake)

	spot := toPhoto(between(random, -0.5, 0.5), between(random, []float64{-0.5, 0.3}[random.IntN(2)], 0.5))
	radius, glare := between(random, 0.03, 0.15)*float64(c.Width), between(random, 0.2, c.Glare)
	exposure, shade, noise := between(random, 0.55, 1.05), between(random, -0.25, 0.25), between(random, 1, c.Noise)
	turns := random.IntN(4)
	photo := image.NewGray(image.Rect(0, 0, c.Width, c.Height))
	if turns%2 == 1 {
		photo = image.NewGray(image.Rect(0, 0, c.Height, c.Width))
	}
	for i, v := range levels {
		x, y := i%c.Width, i/c.Width
		level := float64(v) * exposure * (1 + shade*(2*float64(x)/float64(c.Width)-1))
		dx, dy := (float64(x)-real(spot))/radius, (float64(y)-imag(spot))/radius
		if squared := dx*dx + dy*dy; squared < 16 {
			level += (255 - level) * min(glare*math.Exp(-squared/2), 1)
		}
		to := [4]image.Point{{x, y}, {c.Height - 1 - y, x}, {c.Width - 1 - x, c.Height - 1 - y}, {y, c.Width - 1 - x}}[turns]
		photo.Pix[to.Y*photo.Stride+to.X] = uint8(min(max(level+noise*random.NormFloat64(), 0), 255))
	}
	var file bytes.Buffer
	_ = jpeg.Encode(&file, photo, &jpeg.Options{Quality: 60 + random.IntN(33)}) // A buffer takes every write.
	return file.Bytes()
}

// project lays the page on a desk as a pinhole camera sees it. It also returns the mapping from the
// page, with both coordinates from -0.5 to 0.5, to the photo.
func (c Camera) project(random *rand.Rand, page *image.Gray) ([]float32, func(u, v float64) complex128) {
	angle := func(limit float64) float64 { return between(random, -limit, limit) * math.Pi / 180 }
	yaw, tilt, roll := angle(c.Tilt), angle(c.Tilt), cmplx.Rect(1, angle(c.Roll))
	// The page is 1 wide and lies at this distance. Its axes in the camera's frame are right and down.
	const distance = 1.4
	aspect := float64(page.Rect.Dy()) / float64(page.Rect.Dx())
	right := [3]float64{math.Cos(yaw), 0, math.Sin(yaw)}
	down := [3]float64{-math.Sin(yaw) * math.Sin(tilt) * aspect, math.Cos(tilt) * aspect, math.Cos(yaw) * math.Sin(tilt) * aspect}
	see := func(u, v float64) complex128 {
		return complex(u*right[0]+v*down[0], v*down[1]) * roll / complex(distance+u*right[2]+v*down[2], 0)
	}
	zoom := math.Inf(1)
	for _, corner := range []complex128{see(-0.5, -0.5), see(0.5, -0.5), see(-0.5, 0.5), see(0.5, 0.5)} {
		zoom = min(zoom, float64(c.Width)/2/math.Abs(real(corner)), float64(c.Height)/2/math.Abs(imag(corner)))
	}
	scale, middle := complex(zoom*between(random, 0.65, 1), 0), complex(float64(c.Width)/2, float64(c.Height)/2)
	desk, unproject := between(random, 30, 200), 1/(scale*roll)
	levels := make([]float32, c.Width*c.Height)
	for i := range levels {
		ray := (complex(float64(i%c.Width), float64(i/c.Width)) - middle) * unproject
		x, y := real(ray), imag(ray)
		a, b, e, f := right[0]-x*right[2], down[0]-x*down[2], -y*right[2], down[1]-y*down[2]
		u, v := distance*(x*f-y*b)/(a*f-b*e), distance*(y*a-x*e)/(a*f-b*e)
		if math.Abs(u) < 0.5 && math.Abs(v) < 0.5 {
			levels[i] = interpolate(page, (u+0.5)*float64(page.Rect.Dx()-1), (v+0.5)*float64(page.Rect.Dy()-1))
		} else {
			levels[i] = float32(desk + float64((i/c.Width+i%c.Width/40)%17))
		}
	}
	return levels, func(u, v float64) complex128 { return see(u, v)*scale + middle }
}

func interpolate(img *image.Gray, x, y float64) float32 {
	at, fx, fy := int(y)*img.Stride+int(x), x-math.Floor(x), y-math.Floor(y)
	upper := (1-fx)*float64(img.Pix[at]) + fx*float64(img.Pix[at+1])
	lower := (1-fx)*float64(img.Pix[at+img.Stride]) + fx*float64(img.Pix[at+img.Stride+1])
	return float32((1-fy)*upper + fy*lower)
}

func gaussian(sigma float64) []float32 {
	radius := int(2.5*sigma + 0.5)
	weights, total := make([]float32, 2*radius+1), float32(0)
	for i := range weights {
		weights[i] = float32(math.Exp(-float64((i-radius)*(i-radius)) / (2 * sigma * sigma)))
		total += weights[i]
	}
	for i := range weights {
		weights[i] /= total
	}
	return weights
}

// smear convolves the levels with weights that lie along a direction.
func (c Camera) smear(levels []float32, direction complex128, weights []float32) []float32 {
	out := make([]float32, len(levels))
	for i, weight := range weights {
		d := direction * complex(float64(i-len(weights)/2), 0)
		shift := int(math.Round(imag(d)))*c.Width + int(math.Round(real(d)))
		from, to := levels[max(shift, 0):len(levels)+min(shift, 0)], out[max(-shift, 0):]
		for j, v := range from {
			to[j] += weight * v
		}
	}
	return out
}
