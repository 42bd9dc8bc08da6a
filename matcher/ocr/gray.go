package ocr

import "image"

// halve returns the picture at half its width and height.
func halve(img *image.Gray) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, img.Rect.Dx()/2, img.Rect.Dy()/2))
	for y := range out.Rect.Dy() {
		upper, lower, row := pixelRow(img, 2*y), pixelRow(img, 2*y+1), pixelRow(out, y)
		for x := range row {
			row[x] = uint8((uint(upper[2*x]) + uint(upper[2*x+1]) + uint(lower[2*x]) + uint(lower[2*x+1]) + 2) / 4)
		}
	}
	return out
}

// double returns the picture at twice its width and height.
func double(img *image.Gray) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, 2*img.Rect.Dx(), 2*img.Rect.Dy()))
	for y := range out.Rect.Dy() {
		row := pixelRow(out, y)
		for x := range row {
			row[x] = uint8(levelAt(img, complex(float64(x)/2+0.25, float64(y)/2+0.25)) + 0.5)
		}
	}
	return out
}

func pixelRow(img *image.Gray, y int) []uint8 {
	return img.Pix[y*img.Stride:][:img.Rect.Dx()]
}

// levelAt interpolates the grey level at a point. Pixel (0, 0) has its centre at 0.5 + 0.5i, and
// the picture's edge continues outside it.
func levelAt(img *image.Gray, p complex128) float32 {
	x, y := clampCoordinate(real(p)-0.5, img.Rect.Dx()), clampCoordinate(imag(p)-0.5, img.Rect.Dy())
	left, top := int(x), int(y)
	fx, fy := float32(x-float64(left)), float32(y-float64(top))
	at := top*img.Stride + left
	a, b := float32(img.Pix[at]), float32(img.Pix[at+1])
	c, d := float32(img.Pix[at+img.Stride]), float32(img.Pix[at+img.Stride+1])
	upper := a + fx*(b-a)
	return upper + fy*(c+fx*(d-c)-upper)
}

// clampCoordinate keeps a coordinate, also NaN, where it has a next pixel.
func clampCoordinate(v float64, size int) float64 {
	if last := float64(size) - 1.001; v > last {
		return last
	} else if v > 0 {
		return v
	}
	return 0
}

// pyramid holds a picture and its repeated halves.
type pyramid []*image.Gray

func newPyramid(img *image.Gray) pyramid {
	const smallestSide = 16
	p := pyramid{img}
	for min(img.Rect.Dx(), img.Rect.Dy()) >= 2*smallestSide {
		img = halve(img)
		p = append(p, img)
	}
	return p
}

// levelFor returns the level at which a character pitch is sampled without aliasing, and its scale.
func (p pyramid) levelFor(pitch float64) (img *image.Gray, scale complex128) {
	level, factor := 0, 1.0
	for level+1 < len(p) && pitch*factor > 1.75*cellWidth {
		level, factor = level+1, factor/2
	}
	return p[level], complex(factor, 0)
}
