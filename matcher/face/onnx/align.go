package onnx

import (
	"errors"
	"image"
	"math"

	"vigie/models"
)

// Side is the side of a chip, in pixels. An encoder with another input size sees the chip scaled.
const Side = models.RecipeSide

// Picture is a picture as RGB triples, row by row without padding:
// len(Pix) = 3*W*H.
type Picture struct {
	Pix  []byte
	W, H int
}

// Chip is a face turned upright: Side x Side pixels, row by row, red, green and
// blue of each, levels from 0 to 255 that are not rounded.
type Chip [3 * Side * Side]float32

// Mirror gives the chip with left and right exchanged.
func (c *Chip) Mirror() *Chip {
	out := new(Chip)
	for y := range Side {
		for x := range Side {
			copy(out[3*(y*Side+x):][:3], c[3*(y*Side+Side-1-x):][:3])
		}
	}
	return out
}

// similarity maps a point of the chip to the picture: x' = a*x - b*y + tx,
// y' = b*x + a*y + ty.
type similarity struct{ a, b, tx, ty float64 }

// fit gives the similarity that brings from to to with the least squares.
func fit(from, to [][2]float64) (s similarity, err error) {
	n := float64(len(from))
	var fx, fy, gx, gy float64
	for i := range from {
		fx += from[i][0] / n
		fy += from[i][1] / n
		gx += to[i][0] / n
		gy += to[i][1] / n
	}
	var square, even, odd float64
	for i := range from {
		x, y, u, v := from[i][0]-fx, from[i][1]-fy, to[i][0]-gx, to[i][1]-gy
		square += float64(x*x) + float64(y*y)
		even += float64(x*u) + float64(y*v)
		odd += float64(x*v) - float64(y*u)
	}
	s.a, s.b = even/square, odd/square
	s.tx, s.ty = gx-float64(s.a*fx)+float64(s.b*fy), gy-float64(s.b*fx)-float64(s.a*fy)
	if size := math.Hypot(s.a, s.b); math.IsNaN(size) || size < 1e-3 || size > 1e3 {
		return s, errors.New("the landmarks of the face do not span a face")
	}
	return s, nil
}

// Align cuts the face with these landmarks (as dlib.Aligned has them: outer and
// inner corner of the eye on the right of the picture, outer and inner corner of
// the other, base of the nose) out of p, as the recipe wants it. What lies outside
// of p is black. It fails when the landmarks fall together.
func Align(to models.RecipeAlignment, p Picture, points [5]image.Point) (*Chip, error) {
	middle := func(i, j int) [2]float64 {
		return [2]float64{float64(points[i].X+points[j].X) / 2, float64(points[i].Y+points[j].Y) / 2}
	}
	return cutChip(p,
		[][2]float64{to.LeftEye, to.RightEye, to.FindNoseBase()},
		[][2]float64{middle(2, 3), middle(0, 1), {float64(points[4].X), float64(points[4].Y)}},
	)
}

// AlignByFive is Align for the detector's landmarks and an alignment that has five points.
func AlignByFive(to models.RecipeAlignment, p Picture, points Landmarks) (*Chip, error) {
	var found [][2]float64
	for _, at := range points {
		found = append(found, [2]float64{real(at), imag(at)})
	}
	return cutChip(p, [][2]float64{to.LeftEye, to.RightEye, to.NoseTip, to.MouthLeft, to.MouthRight}, found)
}

// cutChip cuts the chip in which the points found in the picture come closest to the wanted ones.
func cutChip(p Picture, wanted, found [][2]float64) (*Chip, error) {
	s, err := fit(wanted, found)
	if err != nil {
		return nil, err
	}
	out := new(Chip)
	// A chip smaller than the face is the mean of several samples a pixel.
	fine := min(max(1, int(math.Round(math.Hypot(s.a, s.b)))), 16)
	step := 1 / float64(fine)
	// Samples lie at the same places along both axes of the chip, so each place is turned and scaled once.
	places := make([]turned, Side*fine)
	for i := range places {
		at := float64(i/fine) + float64((float64(i%fine)+0.5)*step) - 0.5
		places[i] = turned{a: s.a * at, b: s.b * at}
	}
	n := float64(fine * fine)
	for v := range Side {
		for u := range Side {
			r, g, b := p.sumSamples(places[u*fine:][:fine], places[v*fine:][:fine], s.tx, s.ty)
			pixel := out[3*(v*Side+u):][:3]
			pixel[0], pixel[1], pixel[2] = float32(r/n), float32(g/n), float32(b/n)
		}
	}
	return out, nil
}

// turned is a coordinate in the chip, multiplied by a similarity's a and b.
type turned struct{ a, b float64 }

// levelOf holds each byte as a float, since looking it up is faster than converting it.
var levelOf = func() (levels [256]float64) {
	for i := range levels {
		levels[i] = float64(i)
	}
	return levels
}()

// sumSamples adds up the picture's bilinear values on a grid of the chip.
func (p *Picture) sumSamples(columns, rows []turned, tx, ty float64) (r, g, b float64) {
	var edge [2][6]byte
	for _, row := range rows {
		for _, column := range columns {
			x, y := column.a-row.b+tx, column.b+row.a+ty
			left, top := int(x), int(y)
			var upper, lower *[6]byte
			if x >= 0 && y >= 0 && left < p.W-1 && top < p.H-1 {
				at := 3 * (top*p.W + left)
				upper = (*[6]byte)(p.Pix[at : at+6 : at+6])
				at += 3 * p.W
				lower = (*[6]byte)(p.Pix[at : at+6 : at+6])
			} else {
				left, top = int(math.Floor(x)), int(math.Floor(y))
				edge = p.readAtEdge(left, top)
				upper, lower = &edge[0], &edge[1]
			}
			fx, fy := x-float64(left), y-float64(top)
			r, g, b = addPixel(r, g, b, (1-fx)*(1-fy), upper[:3])
			r, g, b = addPixel(r, g, b, fx*(1-fy), upper[3:])
			r, g, b = addPixel(r, g, b, (1-fx)*fy, lower[:3])
			r, g, b = addPixel(r, g, b, fx*fy, lower[3:])
		}
	}
	return r, g, b
}

func addPixel(r, g, b, weight float64, pixel []byte) (_, _, _ float64) {
	return r + float64(weight*levelOf[pixel[0]]), g + float64(weight*levelOf[pixel[1]]), b + float64(weight*levelOf[pixel[2]])
}

// readAtEdge returns two rows of two pixels, black where they lie outside the picture.
func (p *Picture) readAtEdge(left, top int) (rows [2][6]byte) {
	for y := max(top, 0); y < min(top+2, p.H); y++ {
		for x := max(left, 0); x < min(left+2, p.W); x++ {
			copy(rows[y-top][3*(x-left):], p.Pix[3*(y*p.W+x):][:3])
		}
	}
	return rows
}

// fill writes the chip as the recipe's input tensor, at the recipe's side.
func (c *Chip) fill(tensor []float32, in models.RecipeInput) {
	side := in.Pixels()
	levels := c.scale(side)
	channelStride, pixelStride := side*side, 1
	if in.Layout == "nhwc" {
		channelStride, pixelStride = 1, 3
	}
	for channel := range 3 {
		to := tensor[channel*channelStride:]
		if in.Channels == "bgr" {
			to = tensor[(2-channel)*channelStride:]
		}
		for pixel := range side * side {
			to[pixel*pixelStride] = float32((float64(levels[3*pixel+channel]) - in.Subtract) / in.Divide)
		}
	}
}
