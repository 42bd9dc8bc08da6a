package evalfaces

import (
	"bytes"
	"context"
	"image"
	"image/draw"
	"math"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// facePatch is a photo in grey with the place of its face.
type facePatch struct {
	gray          *image.Gray
	x, y, breadth float64 // centre and width of the face, pixels
}

// newFacePatch finds the face of a photo; nil where there is none to compare.
func newFacePatch(ctx context.Context, engine Engine, f photoFile) (*facePatch, error) {
	b, err := f.read()
	if err != nil {
		return nil, err
	}
	small, err := shrink(ctx, engine, b, doublesSize)
	if err != nil {
		return nil, ctx.Err()
	}
	sample, _, err := engine.Extract(ctx, watchlist.Photo{Bytes: small})
	if refusal(err) != "" {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	img, _, err := image.Decode(bytes.NewReader(small))
	if err != nil {
		return nil, nil
	}
	gray := image.NewGray(img.Bounds())
	draw.Draw(gray, gray.Rect, img, gray.Rect.Min, draw.Src)
	box := sample.Box
	return &facePatch{gray, float64(box.Left+box.Right) / 2, float64(box.Top+box.Bottom) / 2, float64(box.Right - box.Left)}, nil
}

// sample reads a grid of points around the face: moved by dx and dy and stretched by
// scale, in widths of the face. It is brought to mean 0 and length 1.
func (p *facePatch) sample(out []float64, dx, dy, scale float64) {
	var mean float64
	for i := range doublesGrid {
		for k := range doublesGrid {
			x := p.x + p.breadth*(dx+scale*(float64(k)/(doublesGrid-1)-0.5))
			y := p.y + p.breadth*(dy+scale*(float64(i)/(doublesGrid-1)-0.5))
			v := p.at(x, y)
			out[i*doublesGrid+k] = v
			mean += v
		}
	}
	mean /= float64(len(out))
	var length float64
	for i := range out {
		out[i] -= mean
		length += out[i] * out[i]
	}
	length = math.Sqrt(max(length, 1e-9))
	for i := range out {
		out[i] /= length
	}
}

// at is the grey value between the four nearest pixels; those beyond the edge are as
// the edge.
func (p *facePatch) at(x, y float64) float64 {
	g := p.gray
	return eval.Interpolate(x, y, g.Rect.Dx(), g.Rect.Dy(), func(x, y int) uint8 { return g.Pix[y*g.Stride+x] })
}

// likeness is the correlation of two faces' pixels when b is laid on a as well as it
// can be by moving and stretching, 1 for the same picture.
func likeness(a, b *facePatch) float64 {
	want, got := make([]float64, doublesGrid*doublesGrid), make([]float64, doublesGrid*doublesGrid)
	a.sample(want, 0, 0, 1)
	best, dx, dy, scale := -1.0, 0.0, 0.0, 1.0
	for _, step := range []float64{0.05, 0.02, 0.007, 0.0025} {
		reach := 3
		if step == 0.05 {
			reach = 5
		}
		x0, y0, s0 := dx, dy, scale
		for i := -reach; i <= reach; i++ {
			for j := -reach; j <= reach; j++ {
				for k := -reach; k <= reach; k++ {
					x, y, s := x0+step*float64(i), y0+step*float64(j), s0*(1+step*float64(k))
					b.sample(got, x, y, s)
					var sum float64
					for n, v := range want {
						sum += v * got[n]
					}
					if sum > best {
						best, dx, dy, scale = sum, x, y, s
					}
				}
			}
		}
	}
	return best
}
