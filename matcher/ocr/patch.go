package ocr

import (
	"math"

	"gonum.org/v1/gonum/blas/gonum"
)

// A character's cell is sampled at this size. Its width is one pitch.
const cellWidth, cellHeight = 16, 20

// patch holds the ink of one cell, row by row: the higher, the darker.
type patch [cellWidth * cellHeight]float32

func (p *patch) dot(q *patch) float64 {
	return float64(gonum.Implementation{}.Sdot(len(p), p[:], 1, q[:], 1))
}

// offsetOf returns how far a pixel of a patch lies from its centre.
func offsetOf(i int) (x, y float32) {
	return float32(i%cellWidth) - (cellWidth-1)/2.0, float32(i/cellWidth) - (cellHeight-1)/2.0
}

// flatten subtracts the plane that fits the patch best, which removes uneven light.
func (p *patch) flatten() {
	const count = cellWidth * cellHeight
	var mean, slopeX, slopeY float32
	for i, v := range p {
		x, y := offsetOf(i)
		mean, slopeX, slopeY = mean+v, slopeX+v*x, slopeY+v*y
	}
	mean /= count
	slopeX /= count * (cellWidth*cellWidth - 1) / 12.0
	slopeY /= count * (cellHeight*cellHeight - 1) / 12.0
	for i := range p {
		x, y := offsetOf(i)
		p[i] -= mean + slopeX*x + slopeY*y
	}
}

// normalise flattens the patch and scales it to length 1, so that a dot product is a correlation.
// It returns the length that the flat patch had.
func (p *patch) normalise() float64 {
	p.flatten()
	length := math.Sqrt(p.dot(p))
	p.scale(1 / max(length, 1e-3))
	return length
}

// measureStripes returns how well a normalised patch correlates with the best pattern of purely
// horizontal or purely vertical stripes, such as the edge of a page.
func (p *patch) measureStripes() float64 {
	var rows [cellHeight]float32
	var columns [cellWidth]float32
	for y := range rows {
		for x, v := range p[y*cellWidth:][:cellWidth] {
			rows[y] += v
			columns[x] += v
		}
	}
	blas := gonum.Implementation{}
	horizontal := blas.Sdot(cellHeight, rows[:], 1, rows[:], 1) / cellWidth
	vertical := blas.Sdot(cellWidth, columns[:], 1, columns[:], 1) / cellHeight
	return math.Sqrt(float64(max(horizontal, vertical)))
}

func (p *patch) scale(factor float64) {
	gonum.Implementation{}.Sscal(len(p), float32(factor), p[:], 1)
}

func (p *patch) add(q *patch, factor float64) {
	gonum.Implementation{}.Saxpy(len(p), float32(factor), q[:], 1, p[:], 1)
}

// blur spreads the patch by a Gaussian of the given deviations, in pixels. It returns the cell on
// the left, the patch's own cell, and the cell on the right.
func (p *patch) blur(sigmaX, sigmaY float64) (cells [3]patch) {
	const width = len(cells) * cellWidth
	wide := make([]float32, width*cellHeight)
	for i, v := range blurAxis(p[:], sigmaY, cellWidth, cellHeight) {
		wide[i/cellWidth*width+cellWidth+i%cellWidth] = v
	}
	for i, v := range blurAxis(wide, sigmaX, 1, width) {
		cells[i%width/cellWidth][i/width*cellWidth+i%cellWidth] = v
	}
	return cells
}

// blurAxis blurs pixels along the axis that has the given stride and length. There is no ink outside.
func blurAxis(pixels []float32, sigma float64, stride, length int) []float32 {
	radius := int(3*sigma + 0.5)
	kernel, total := make([]float32, 2*radius+1), float32(0)
	for i := range kernel {
		d := float64(i-radius) / sigma
		kernel[i] = float32(math.Exp(-d * d / 2))
		total += kernel[i]
	}
	out := make([]float32, len(pixels))
	for i, v := range pixels {
		if v == 0 {
			continue
		}
		at := i / stride % length
		for d := max(-radius, -at); d <= min(radius, length-1-at); d++ {
			out[i+d*stride] += v * kernel[d+radius] / total
		}
	}
	return out
}
