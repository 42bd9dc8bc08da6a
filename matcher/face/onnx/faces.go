package onnx

import (
	"cmp"
	"math"
	"slices"
)

const (
	// votingScore is the score from which a cell has a say in the place of a face that a surer cell has found.
	votingScore = 0.5
	// Two cells see one face from an overlap of sameFace on, and agree about its place from samePlace on.
	sameFace, samePlace = 0.3, 0.6
)

// strides are the sides, in pixels, of the cells of YuNet's three grids.
var strides = [...]int{8, 16, 32}

// Landmarks are the centres of the eyes, the tip of the nose and the corners of the mouth, each as x+iy in pixels.
// Of each pair, the one on the left of the picture comes first.
type Landmarks [5]complex128

// Face is a face that the detector sees.
type Face struct {
	// Centre and Size are those of the box from the hairline to the chin, as x+iy in pixels.
	Centre, Size complex128
	Points       Landmarks
	// Score lies between 0 and 1. A clear portrait has about 0.9.
	Score float64
}

// padPlanes returns the blue, green and red planes of a picture, padded with black to whole cells.
func padPlanes(p Picture) (levels []float32, width, height int) {
	cell := strides[len(strides)-1]
	width, height = (p.W+cell-1)/cell*cell, (p.H+cell-1)/cell*cell
	levels = make([]float32, 3*width*height)
	for y := range p.H {
		row := p.Pix[3*y*p.W:]
		blue, green, red := levels[y*width:], levels[(height+y)*width:], levels[(2*height+y)*width:]
		for x := range p.W {
			red[x], green[x], blue[x] = float32(row[3*x]), float32(row[3*x+1]), float32(row[3*x+2])
		}
	}
	return levels, width, height
}

// grid is YuNet's output for one stride, cell by cell.
type grid struct {
	stride, columns              int
	class, object, boxes, points []float32
}

// readFaces returns what each cell sees that reaches a score.
func (g grid) readFaces(least float64) (found []Face) {
	stride := complex(float64(g.stride), 0)
	for i, class := range g.class {
		score := math.Sqrt(float64(class * g.object[i]))
		if !(score >= least) {
			continue
		}
		cell := complex(float64(i%g.columns), float64(i/g.columns))
		locate := func(offset []float32) complex128 { return (cell + complex128(complex(offset[0], offset[1]))) * stride }
		box := g.boxes[4*i:]
		f := Face{Centre: locate(box), Size: complex(math.Exp(float64(box[2])), math.Exp(float64(box[3]))) * stride, Score: score}
		for k := range f.Points {
			f.Points[k] = locate(g.points[10*i+2*k:])
		}
		found = append(found, f)
	}
	return found
}

// mergeCells makes one face of the cells that see the same. It has the best cell's score and the mean place of those
// that agree with it, which is steadier than any one.
func mergeCells(cells []Face, least float64) (found []Face) {
	slices.SortStableFunc(cells, func(a, b Face) int { return cmp.Compare(b.Score, a.Score) })
	for len(cells) > 0 && cells[0].Score >= least {
		best, mean, votes := cells[0], cells[0], complex(1, 0)
		for _, c := range cells[1:] {
			if c.measureOverlap(best) < samePlace || c.Score < 0.8*best.Score {
				continue
			}
			votes++
			mean.Centre += (c.Centre - mean.Centre) / votes
			mean.Size += (c.Size - mean.Size) / votes
			for k, p := range c.Points {
				mean.Points[k] += (p - mean.Points[k]) / votes
			}
		}
		found = append(found, mean)
		cells = slices.DeleteFunc(cells[1:], func(c Face) bool { return c.measureOverlap(best) >= sameFace })
	}
	return found
}

// measureOverlap returns the intersection of two boxes over their union.
func (f Face) measureOverlap(g Face) float64 {
	share := func(a, b, apart float64) float64 { return max(0, min(a, b, (a+b)/2-math.Abs(apart))) }
	apart := f.Centre - g.Centre
	both := share(real(f.Size), real(g.Size), real(apart)) * share(imag(f.Size), imag(g.Size), imag(apart))
	return both / (real(f.Size)*imag(f.Size) + real(g.Size)*imag(g.Size) - both)
}
