package raster

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/jpeg"
	"io"

	"vigie/matcher/face/dlib"
)

// Layout describes the samples of a picture. Each row begins at a whole byte.
type Layout struct {
	Width, Height int
	// Bits is the size of a sample: 1, 2, 4, 8 or 16. LittleEndian applies to 16.
	Bits         int
	LittleEndian bool
	// A pixel has Channels samples. The first Colours of them are grey or an index (1), RGB (3) or CMYK (4).
	Channels, Colours int
	// Palette holds red, green and blue for each index, or is nil. Inverted swaps the lowest and the highest level.
	Palette  []byte
	Inverted bool
	// Alpha says that the sample after the colours is their opacity, and Premultiplied that they are multiplied by it.
	Alpha, Premultiplied bool
	// Differences says that a sample is stored as its difference from the pixel to its left, and Filtered that each row has
	// one of PNG's filters.
	Differences, Filtered bool
	// Key, unless nil, makes the picture a mask: black where each colour lies between its two numbers, and white elsewhere.
	Key []float64
}

// Valid reports whether ReadRows can read the layout.
func (l *Layout) Valid() bool {
	return l.Bits > 0 && 16%l.Bits == 0 && l.Colours > 0 && l.Colours != 2 && l.Colours <= min(4, l.Channels) && l.Channels <= 8 &&
		(!l.Alpha || l.Channels > l.Colours) && (l.Key == nil || len(l.Key) == 2*l.Colours)
}

// ReadRows calls put with each row as red, green and blue, with transparent pixels over white. planes is one reader of all
// channels, or one for each channel. Data that end early are an error.
func (l *Layout) ReadRows(ctx context.Context, planes []io.Reader, put func(y int, rgb []byte)) error {
	inPlane := l.Channels / len(planes)
	size := (l.Width*inPlane*l.Bits + 7) / 8
	row, above, filter := make([]byte, size), make([]byte, size), make([]byte, 1)
	samples, rgb := make([]uint16, l.Width*l.Channels), make([]byte, 3*l.Width)
	for y := range l.Height {
		for first, plane := range planes {
			err := context.Cause(ctx)
			if row, above = above, row; l.Filtered && err == nil {
				_, err = io.ReadFull(plane, filter)
			}
			if err == nil {
				_, err = io.ReadFull(plane, row)
			}
			if err == nil {
				err = undoFilter(filter[0], row, above, (inPlane*l.Bits+7)/8)
			}
			if err != nil {
				return err
			}
			l.unpackSamples(samples[first:], len(planes), row)
		}
		for i := l.Channels; l.Differences && i < len(samples); i++ {
			samples[i] = (samples[i] + samples[i-l.Channels]) & (1<<l.Bits - 1)
		}
		l.convertRow(rgb, samples)
		put(y, rgb)
	}
	return nil
}

// undoFilter restores a row from one of PNG's filters (ISO/IEC 15948, 9.2). A pixel has step bytes.
func undoFilter(filter byte, row, above []byte, step int) error {
	if filter > 4 {
		return errors.New("a row has an unknown filter")
	}
	for i := 0; filter > 0 && i < len(row); i++ {
		left, up, corner := 0, int(above[i]), 0
		if i >= step {
			left, corner = int(row[i-step]), int(above[i-step])
		}
		a, b, c := max(up-corner, corner-up), max(left-corner, corner-left), max(left+up-2*corner, 2*corner-left-up)
		switch paeth := filter == 4; {
		case filter == 1 || paeth && a <= b && a <= c:
			row[i] += byte(left)
		case filter == 2 || paeth && b <= c:
			row[i] += byte(up)
		case paeth:
			row[i] += byte(corner)
		default:
			row[i] += byte((left + up) / 2)
		}
	}
	return nil
}

// unpackSamples writes a row's samples to every step-th place of out.
func (l *Layout) unpackSamples(out []uint16, step int, row []byte) {
	for i := 0; i*step < len(out); i++ {
		switch bit := i * l.Bits; {
		case l.Bits == 8:
			out[i*step] = uint16(row[i])
		case l.Bits < 8:
			out[i*step] = uint16(row[bit/8]) >> (8 - l.Bits - bit%8) & (1<<l.Bits - 1)
		case l.LittleEndian:
			out[i*step] = binary.LittleEndian.Uint16(row[2*i:])
		default:
			out[i*step] = binary.BigEndian.Uint16(row[2*i:])
		}
	}
}

func (l *Layout) convertRow(rgb []byte, samples []uint16) {
	stretch, flip := uint16(0xffff/(1<<l.Bits-1)), uint16(0)
	if l.Inverted {
		flip = 1<<l.Bits - 1
	}
	level := func(sample uint16) uint8 { return uint8((sample ^ flip) * stretch >> 8) }
	for x := range l.Width {
		s, out := samples[x*l.Channels:], rgb[3*x:][:3]
		switch {
		case l.Key != nil:
			clear(out)
			for c, v := range s[:l.Colours] {
				if float64(v) < l.Key[2*c] || float64(v) > l.Key[2*c+1] {
					copy(out, "\xff\xff\xff")
				}
			}
		case l.Palette != nil:
			copy(out, l.Palette[min(3*int(s[0]^flip), len(l.Palette)-3):])
		case l.Colours == 1:
			out[0], out[1], out[2] = level(s[0]), level(s[0]), level(s[0])
		case l.Colours == 3:
			out[0], out[1], out[2] = level(s[0]), level(s[1]), level(s[2])
		default:
			out[0], out[1], out[2] = color.CMYKToRGB(level(s[0]), level(s[1]), level(s[2]), level(s[3]))
		}
		for c := 0; l.Alpha && c < 3; c++ {
			v, opacity := int(out[c]), int(s[l.Colours]*stretch>>8)
			if !l.Premultiplied {
				v = v * opacity / 255
			}
			out[c] = uint8(min(v+255-opacity, 255))
		}
	}
}

// OpenJPEG decodes a JPEG whose width and height the layout bounds, at eighths/8 of its size unless it is CMYK. It changes
// the layout to that of the samples that it returns.
func (l *Layout) OpenJPEG(ctx context.Context, file []byte, eighths int) (io.Reader, error) {
	const maxScans, maxMemory, padding = 64, 160_000_000, 16
	c, err := jpeg.DecodeConfig(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	if c.Width == 0 || c.Height == 0 || c.Width > l.Width+padding || c.Height > l.Height+padding || l.Palette != nil ||
		(c.ColorModel == color.CMYKModel) != (l.Channels == 4) {
		return nil, errors.New("a JPEG is not what its container says")
	}
	if l.Channels == 4 {
		m, err := jpeg.Decode(bytes.NewReader(file))
		if err != nil {
			return nil, err
		}
		// image/jpeg inverts the samples, because Adobe's programs store them so.
		l.Width, l.Height, l.Bits, l.Inverted = c.Width, c.Height, 8, !l.Inverted
		return bytes.NewReader(m.(*image.CMYK).Pix), nil
	}
	j := dlib.JPEG{Bytes: file, Width: c.Width, Height: c.Height, Components: 3, MaxScans: maxScans, MaxMemory: maxMemory}
	if c.ColorModel == color.GrayModel {
		j.Components = 1
	}
	p, err := j.Decode(ctx, eighths, image.Rectangle{})
	*l = Layout{Width: p.W, Height: p.H, Bits: 8, Channels: 3, Colours: 3, Inverted: l.Inverted}
	return bytes.NewReader(p.Pix), err
}

// NewRunReader returns a reader of data that TIFF's PackBits or PDF's RunLengthDecode compressed.
func NewRunReader(data []byte) io.Reader { return &runReader{rest: data} }

type runReader struct{ run, rest []byte }

func (r *runReader) Read(out []byte) (int, error) {
	for len(r.run) == 0 {
		if len(r.rest) < 2 {
			return 0, io.EOF
		}
		switch n, rest := int(int8(r.rest[0])), r.rest[1:]; {
		case n >= 0:
			r.run, r.rest = rest[:min(n+1, len(rest))], rest[min(n+1, len(rest)):]
		case n == -128:
			r.rest = rest
		default:
			r.run, r.rest = bytes.Repeat(rest[:1], 1-n), rest[1:]
		}
	}
	n := copy(out, r.run)
	r.run = r.run[n:]
	return n, nil
}
