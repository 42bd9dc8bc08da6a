package face

import (
	"encoding/binary"
	"image"
	"image/color"

	"vigie/matcher/face/dlib"
)

// rgb is a picture as the engine takes it.
type rgb struct{ dlib.Pixels }

func newRGB(w, h int) rgb { return rgb{dlib.NewPixels(w, h)} }

func (p rgb) long() int { return max(p.W, p.H) }

func (p rgb) row(y int) []byte { return p.Pix[3*p.W*y : 3*p.W*(y+1)] }

// scaled gives the picture with the long side at most (or, when enlarging is
// asked for, exactly) long px.
func (p rgb) scaled(long int, enlarge bool) rgb {
	if p.long() == long || p.long() < long && !enlarge {
		return p
	}
	return p.resize(max((p.W*long+p.long()/2)/p.long(), 1), max((p.H*long+p.long()/2)/p.long(), 1))
}

// resize scales by the same filters as a plane's, rows first: shrinking leaves
// fewer of them for the columns. Two goroutines make half of the picture each.
func (p rgb) resize(w, h int) rgb {
	out := newRGB(w, h)
	cols, rows := axis(p.W, w), axis(p.H, h)
	fill := func(first, end int) error {
		mixed := make([]uint16, 3*p.W)
		for y := first; y < end; y++ {
			mixRows(mixed, p.Pix[rows[y].first*len(mixed):], rows[y].weights)
			columns(out.row(y), mixed, cols)
		}
		return nil
	}
	_ = runTogether(func() error { return fill(0, h/2) }, func() error { return fill(h/2, h) }) // Neither can fail.
	return out
}

// mixRows writes the weighted mean of the first rows of pix, in 8.8 fixed point. It takes eight levels at a time, and
// keeps two sums of 32 bits in a word.
func mixRows(dst []uint16, pix []byte, weights []uint32) {
	const pair, half = 1<<32 | 1, 1 << 7
	i := 0
	for ; i+8 <= len(dst); i += 8 {
		var a, b, c, d uint64 = half * pair, half * pair, half * pair, half * pair
		for k, weight := range weights {
			at := k*len(dst) + i
			levels := binary.LittleEndian.Uint64(pix[at : at+8 : at+8])
			a += uint64(weight) * (levels & (0xff * pair))
			b += uint64(weight) * (levels >> 8 & (0xff * pair))
			c += uint64(weight) * (levels >> 16 & (0xff * pair))
			d += uint64(weight) * (levels >> 24 & (0xff * pair))
		}
		to := dst[i : i+8 : i+8]
		to[0], to[1], to[2], to[3] = uint16(a>>8), uint16(b>>8), uint16(c>>8), uint16(d>>8)
		to[4], to[5], to[6], to[7] = uint16(a>>40), uint16(b>>40), uint16(c>>40), uint16(d>>40)
	}
	for ; i < len(dst); i++ {
		sum := uint32(half)
		for k, weight := range weights {
			sum += weight * uint32(pix[k*len(dst)+i])
		}
		dst[i] = uint16(sum >> 8)
	}
}

// columns writes one row: src holds 8.8 fixed point.
func columns(dst []byte, src []uint16, cols []taps) {
	for x := range cols {
		var r, g, b uint32
		at := 3 * cols[x].first
		for _, weight := range cols[x].weights {
			pix := src[at : at+3 : at+3]
			r += weight * uint32(pix[0])
			g += weight * uint32(pix[1])
			b += weight * uint32(pix[2])
			at += 3
		}
		d := dst[3*x : 3*x+3 : 3*x+3]
		d[0], d[1], d[2] = uint8((r+1<<23)>>24), uint8((g+1<<23)>>24), uint8((b+1<<23)>>24)
	}
}

// turn gives p in upright position for an EXIF orientation; see plane.turn.
func (p rgb) turn(o int) rgb {
	if o <= 1 {
		return p
	}
	w, h := p.W, p.H
	if o >= 5 {
		w, h = h, w
	}
	out := newRGB(w, h)
	for y := range h {
		row := out.row(y)
		for x := range w {
			s := unturned(o, image.Pt(x, y), p.W, p.H)
			at := 3 * (s.Y*p.W + s.X)
			copy(row[3*x:3*x+3], p.Pix[at:at+3])
		}
	}
	return out
}

// luma gives the brightness of the part of the picture in the box.
func (p rgb) luma(box image.Rectangle) plane {
	box = box.Intersect(image.Rect(0, 0, p.W, p.H))
	out := newPlane(box.Dx(), box.Dy())
	for y := range out.h {
		src, dst := p.row(box.Min.Y + y)[3*box.Min.X:], out.row(y)
		for x := range dst {
			s := src[3*x : 3*x+3 : 3*x+3]
			dst[x], _, _ = color.RGBToYCbCr(s[0], s[1], s[2])
		}
	}
	return out
}

// picture gives luma and chroma, all at full size.
func (p rgb) picture() picture {
	out := picture{y: newPlane(p.W, p.H), cb: newPlane(p.W, p.H), cr: newPlane(p.W, p.H)}
	for i := range p.W * p.H {
		s := p.Pix[3*i : 3*i+3 : 3*i+3]
		out.y.pix[i], out.cb.pix[i], out.cr.pix[i] = color.RGBToYCbCr(s[0], s[1], s[2])
	}
	return out
}

// rgb gives the picture as triples, the chroma brought to full size.
func (p picture) rgb() rgb {
	out := newRGB(p.y.w, p.y.h)
	cb, cr := p.cb.resize(p.y.w, p.y.h), p.cr.resize(p.y.w, p.y.h)
	for y := range out.H {
		ys, bs, rs, dst := p.y.row(y), cb.row(y), cr.row(y), out.row(y)
		for x := range ys {
			d := dst[3*x : 3*x+3 : 3*x+3]
			d[0], d[1], d[2] = color.YCbCrToRGB(ys[x], bs[x], rs[x])
		}
	}
	return out
}
