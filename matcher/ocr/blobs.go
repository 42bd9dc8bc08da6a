package ocr

import "image"

const (
	// meanRadius is half the side of the square whose mean level a pixel is compared with.
	meanRadius = 10
	// minContrast keeps the noise of dark areas from counting as ink, in grey levels.
	minContrast = 5
	// The sizes of blobs that may be characters, in pixels.
	minBlobSize, maxBlobSize = 4, 60
	// maxBlobs bounds the work on a picture of noise.
	maxBlobs = 30_000
)

// blob is a connected patch of ink.
type blob struct {
	centre complex128
	// size is the longer side of the bounding box.
	size float64
}

// run is a stretch of ink in one pixel row. Runs that touch form a tree, whose root has the box of them all.
type run struct {
	from, to int32
	parent   int32
	box      image.Rectangle
}

// findBlobs returns the patches that are darker than their surroundings by the given share of the
// surrounding level, and could be characters by their size.
func findBlobs(img *image.Gray, darker float32) []blob {
	var runs []run
	root := func(i int32) int32 {
		for runs[i].parent != i {
			runs[i].parent = runs[runs[i].parent].parent
			i = runs[i].parent
		}
		return i
	}
	above := 0 // the first run of the row above that may still touch a new run
	markInk(img, darker, func(y int, ink []bool) {
		rowStart := len(runs)
		for x := 0; x < len(ink); x++ {
			if !ink[x] {
				continue
			}
			from := x
			for x < len(ink) && ink[x] {
				x++
			}
			self := int32(len(runs))
			runs = append(runs, run{int32(from), int32(x), self, image.Rect(from, y, x, y+1)})
			for above < rowStart && int(runs[above].to) < from {
				above++
			}
			for i := above; i < rowStart && int(runs[i].from) <= x; i++ {
				if other := root(int32(i)); other != self {
					runs[other].parent, runs[self].box = self, runs[self].box.Union(runs[other].box)
				}
			}
		}
		above = rowStart
	})
	var blobs []blob
	for i, r := range runs {
		long, short := max(r.box.Dx(), r.box.Dy()), min(r.box.Dx(), r.box.Dy())
		if int(r.parent) == i && long >= minBlobSize && long <= maxBlobSize && 5*short >= long && len(blobs) < maxBlobs {
			centre := r.box.Min.Add(r.box.Max)
			blobs = append(blobs, blob{complex(float64(centre.X)/2, float64(centre.Y)/2), float64(long)})
		}
	}
	return blobs
}

// markInk calls visit for each pixel row, from the top, with the pixels that are ink.
func markInk(img *image.Gray, darker float32, visit func(y int, ink []bool)) {
	const side = 2*meanRadius + 1
	width, height := img.Rect.Dx(), img.Rect.Dy()
	row := func(y int) []uint8 { return pixelRow(img, min(max(y, 0), height-1)) }
	// columns holds the sum over the square's rows for each column, with the edges repeated.
	columns := make([]int32, width+side)
	inner := columns[meanRadius:][:width]
	for y := -meanRadius - 1; y < meanRadius; y++ {
		for x, v := range row(y) {
			inner[x] += int32(v)
		}
	}
	ink := make([]bool, width)
	share := int32(256 * (1 - darker))
	for y := range height {
		entering, leaving := row(y+meanRadius), row(y-meanRadius-1)
		for x := range inner {
			inner[x] += int32(entering[x]) - int32(leaving[x])
		}
		var sum int32
		for i := range meanRadius {
			columns[i], columns[meanRadius+width+i] = inner[0], inner[width-1]
		}
		for _, column := range columns[:side] {
			sum += column
		}
		for x, v := range row(y) {
			ink[x] = int32(v)*side*side < min(sum*share>>8, sum-minContrast*side*side)
			sum += columns[x+side] - columns[x]
		}
		visit(y, ink)
	}
}
