package pdf

import (
	"context"
	"errors"
	"fmt"
	"image"
	"math"

	"vigie/matcher/face/internal/decoder"
	"vigie/matcher/face/rows"
)

// ErrSeveralPages refuses a file of several pages with pictures where nothing says which of them is meant.
const ErrSeveralPages = rows.UnsupportedError("Several pages of the PDF hold pictures: send the page with the photo alone.")

// page is a page with pictures, and the part of it that is drawn.
type page struct {
	pictures []picture
	// request asks for the drawing, which has that size and takes that memory.
	request decoder.Request
	size    image.Point
	memory  int64
}

// framePictures chooses the part that holds all pictures, at the finest resolution of those that are more than a logo.
func framePictures(index int, pictures []picture) page {
	const (
		maxPixels, maxSide = 9e6, 12000
		// The drawing is made smaller, down to minPixels, where it would not fit in maxMemory beside a picture's decoder.
		minPixels, maxMemory = 2e6, 155e6
		// poppler holds a pixel twice: on the page, and in the picture that it lays there.
		pixelBytes = 2 * 3
	)
	all, largest, scale, decoding := pictures[0].visible, 0.0, 0.0, int64(0)
	for _, p := range pictures {
		all = all.include(p.visible.left, p.visible.top).include(p.visible.right, p.visible.bottom)
		largest, decoding = max(largest, p.visible.area()), max(decoding, p.memory)
	}
	for _, p := range pictures {
		if 20*p.visible.area() >= largest {
			scale = max(scale, math.Sqrt(float64(p.pixels)/p.place.area()))
		}
	}
	pixels, width, height := min(max((maxMemory-float64(decoding))/pixelBytes, minPixels), maxPixels), all.right-all.left, all.bottom-all.top
	scale = min(scale, math.Sqrt(pixels/all.area()), maxSide/max(width, height))
	size := image.Pt(max(1, int(math.Round(width*scale))), max(1, int(math.Round(height*scale))))
	request := decoder.Request{
		Task: decoder.DrawPDF, RowBytes: 3 * int64(size.X), Rows: int64(size.Y),
		Page: int64(index), Left: int64(math.Round(all.left * scale)), Top: int64(math.Round(all.top * scale)), DPI: 72 * scale,
	}
	return page{pictures, request, size, decoding + int64(pixelBytes*size.X*size.Y)}
}

// Decode is DecodePage for a file in which one page holds pictures. It refuses any other with ErrSeveralPages.
func Decode(file []byte) (*image.YCbCr, error) {
	if h, err := ReadHeader(file); err == nil && len(h.Pages) > 1 {
		return nil, ErrSeveralPages
	}
	return DecodePage(context.Background(), file, 0)
}

// DecodePage draws the n-th of Header.Pages, turned as the file says. The caller bounds the memory by ReadHeader.
func DecodePage(ctx context.Context, file []byte, n int) (*image.YCbCr, error) {
	pages, err := findPages(file)
	if err != nil {
		return nil, err
	} else if n < 0 || n >= len(pages) {
		return nil, fmt.Errorf("the PDF has %d pages with pictures, and none with the index %d", len(pages), n)
	}
	canvas := rows.NewCanvas(pages[n].size.X, pages[n].size.Y)
	err = decoder.Run(ctx, pages[n].request, file, func(y int, rgb []byte) { canvas.Put(0, y, 1, rgb) })
	if errors.Is(err, decoder.ErrMissing) {
		return nil, fmt.Errorf("%w: %w", rows.ErrAbsent, err)
	} else if err != nil {
		return nil, fmt.Errorf("%w: %w", rows.ErrCorrupt, err)
	}
	return canvas.Finish(), nil
}

// matrix maps (x, y) to (ax + cy + e, bx + dy + f), with a to f in the order of ISO 32000, 8.3.3.
type matrix [6]float64

// then returns the matrix that applies m first and n second.
func (m matrix) then(n matrix) matrix {
	e, f := n.mapPoint(m[4], m[5])
	return matrix{m[0]*n[0] + m[1]*n[2], m[0]*n[1] + m[1]*n[3], m[2]*n[0] + m[3]*n[2], m[2]*n[1] + m[3]*n[3], e, f}
}

func (m matrix) mapPoint(x, y float64) (float64, float64) {
	return m[0]*x + m[2]*y + m[4], m[1]*x + m[3]*y + m[5]
}

// area returns the area to which m maps a unit square.
func (m matrix) area() float64 { return math.Abs(m[0]*m[3] - m[1]*m[2]) }

// mapBox returns the least box that holds what m makes of b.
func (m matrix) mapBox(b box) box {
	return noBox.include(m.mapPoint(b.left, b.top)).include(m.mapPoint(b.right, b.top)).
		include(m.mapPoint(b.left, b.bottom)).include(m.mapPoint(b.right, b.bottom))
}

// box is an upright rectangle. noBox holds no point.
type box struct{ left, top, right, bottom float64 }

var noBox = box{math.MaxFloat32, math.MaxFloat32, -math.MaxFloat32, -math.MaxFloat32}

func (b box) area() float64 { return max(b.right-b.left, 0) * max(b.bottom-b.top, 0) }

func (b box) include(x, y float64) box {
	return box{min(b.left, x), min(b.top, y), max(b.right, x), max(b.bottom, y)}
}

func (b box) intersect(c box) box {
	return box{max(b.left, c.left), max(b.top, c.top), min(b.right, c.right), min(b.bottom, c.bottom)}
}
