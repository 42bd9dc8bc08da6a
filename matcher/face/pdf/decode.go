package pdf

import (
	"context"
	"fmt"
	"image"
	"math"

	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"vigie/matcher/face/rows"
)

// ErrSeveralPages refuses a file of several pages with pictures where nothing says which of them is meant.
const ErrSeveralPages = rows.UnsupportedError("Several pages of the PDF hold pictures: send the page with the photo alone.")

// page is a page with pictures, and the part of it that is drawn.
type page struct {
	pictures []placed
	// toPixels maps points of the upright page to the drawing, which has that size and takes that memory.
	toPixels matrix
	size     image.Point
	memory   int64
}

// framePictures chooses the part that holds all pictures, at the finest resolution of those that are more than a logo.
func framePictures(pictures []placed) page {
	const (
		maxPixels, maxSide = 9e6, 12000
		// The drawing is made smaller, down to minPixels, where it would not fit in maxMemory beside a picture's decoder.
		minPixels, maxMemory = 2e6, 155e6
		// A pixel is held as RGBA while the page is drawn, and then as YCbCr.
		pixelBytes = 4 + 3
	)
	all, largest, scale, decoding := pictures[0].visible, 0.0, 0.0, int64(0)
	for _, p := range pictures {
		all = all.include(p.visible.left, p.visible.top).include(p.visible.right, p.visible.bottom)
		if len(p.listLayers()) > 0 {
			largest = max(largest, p.visible.area())
		}
	}
	for _, p := range pictures {
		memory := int64(0)
		for _, s := range p.listLayers() {
			if memory += s.estimateMemory(); 20*p.visible.area() >= largest {
				scale = max(scale, math.Sqrt(float64(s.countPixels())/p.place.area()))
			}
		}
		decoding = max(decoding, memory)
	}
	pixels, width, height := min(max((maxMemory-float64(decoding))/pixelBytes, minPixels), maxPixels), all.right-all.left, all.bottom-all.top
	scale = min(scale, math.Sqrt(pixels/all.area()), maxSide/max(width, height))
	size := image.Pt(max(1, int(math.Round(width*scale))), max(1, int(math.Round(height*scale))))
	return page{pictures, matrix{scale, 0, 0, scale, -all.left * scale, -all.top * scale}, size, decoding + int64(pixelBytes*size.X*size.Y)}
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
	p := pages[n]
	paper := image.NewRGBA(image.Rectangle{Max: p.size})
	draw.Draw(paper, paper.Rect, image.White, image.Point{}, draw.Src)
	for _, picture := range p.pictures {
		if err := picture.drawOn(ctx, paper, p.toPixels); err != nil {
			return nil, fmt.Errorf("%w: a picture of a PDF: %w", rows.ErrCorrupt, err)
		}
	}
	canvas, rgb := rows.NewCanvas(p.size.X, p.size.Y), make([]byte, 3*p.size.X)
	for y := range p.size.Y {
		for x := range p.size.X {
			*(*[3]byte)(rgb[3*x:]) = [3]byte(paper.Pix[y*paper.Stride+4*x:])
		}
		canvas.Put(0, y, 1, rgb)
	}
	return canvas.Finish(), nil
}

// drawOn decodes the picture and its mask, and lays them over the paper a band of rows at a time.
func (p placed) drawOn(ctx context.Context, paper *image.RGBA, toPixels matrix) error {
	const bandRows = 64
	var layers [2]image.Image
	for i, s := range []*samples{p.colours, p.mask} {
		if s == nil {
			continue
		}
		var err error
		if layers[i], err = s.decode(ctx); err != nil {
			return err
		}
	}
	v, round := toPixels.mapBox(p.visible), func(v float64) int { return int(math.Round(v)) }
	part := image.Rect(round(v.left), round(v.top), round(v.right), round(v.bottom)).Intersect(paper.Rect)
	for top := part.Min.Y; top < part.Max.Y && ctx.Err() == nil; top += bandRows {
		band := image.Rect(part.Min.X, top, part.Max.X, min(top+bandRows, part.Max.Y))
		scaled := [2]*image.RGBA{image.NewRGBA(band), image.NewRGBA(band)}
		for i, m := range layers {
			if m == nil {
				draw.Draw(scaled[i], band, []*image.Uniform{image.NewUniform(p.fill), image.White}[i], image.Point{}, draw.Src)
				continue
			}
			size := m.Bounds().Size()
			t := matrix{1 / float64(size.X), 0, 0, -1 / float64(size.Y), 0, 1}.then(p.place).then(toPixels)
			var scaler draw.Transformer = draw.ApproxBiLinear
			if t.area() < 0.5 { // The slower scaler averages all pixels that fall on one.
				scaler = draw.BiLinear
			}
			scaler.Transform(scaled[i], f64.Aff3{t[0], t[2], t[4], t[1], t[3], t[5]}, m, m.Bounds(), draw.Src, nil)
		}
		for i := 0; i < len(scaled[0].Pix) && (p.mask != nil || p.opacity < 1); i++ {
			scaled[0].Pix[i] = uint8(float64(scaled[0].Pix[i]) * float64(scaled[1].Pix[i&^3]) / 255 * p.opacity)
		}
		draw.Draw(paper, band, scaled[0], band.Min, draw.Over)
	}
	return context.Cause(ctx)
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
