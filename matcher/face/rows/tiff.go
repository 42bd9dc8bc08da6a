package rows

import (
	"bytes"
	"compress/zlib"
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"io"
	"math/bits"
	"slices"

	"github.com/klauspost/compress/zstd"
	"golang.org/x/image/ccitt"
	"golang.org/x/image/tiff/lzw"

	"vigie/matcher/face/internal/raster"
)

// These are the tags, and the values of tagCompression and tagPhotometric, that are read (TIFF 6.0, appendix A).
const (
	tagSubfile, tagWidth, tagHeight, tagBits, tagCompression, tagPhotometric = 254, 256, 257, 258, 259, 262
	tagFillOrder, tagStrips, tagSamples, tagStripRows, tagStripBytes         = 266, 273, 277, 278, 279
	tagPlanar, tagFaxOptions, tagPredictor, tagPalette                       = 284, 292, 317, 320
	tagTileWidth, tagTileRows, tagTiles, tagTileBytes                        = 322, 323, 324, 325
	tagExtra, tagSampleFormat, tagJPEGTables, tagOldJPEG                     = 338, 339, 347, 513

	uncompressed, fax3, fax4, withLZW, oldJPEG, withJPEG, deflate, packBits, oldDeflate, withZstd = 1, 3, 4, 5, 6, 7, 8, 32773, 32946, 50000
	whiteIsZero, blackIsZero, asRGB, asPalette, asCMYK, asYCbCr                                   = 0, 1, 2, 3, 5, 6
)

const (
	errTIFFPages = UnsupportedError("The TIFF has several pages: send the page with the photo alone.")
	errTIFFRare  = UnsupportedError("The TIFF has a rare kind of colours or compression: send it as a JPEG.")
	// maxZstdWindow bounds what the decoder of one plane holds.
	maxZstdWindow = 16 << 20
)

var errTIFFDirectory = fmt.Errorf("%w: the directory of a TIFF", ErrCorrupt)

// tiffPage is one picture of a TIFF. A piece is a strip or a tile.
type tiffPage struct {
	file  []byte
	order binary.ByteOrder
	// entries holds the 12 bytes of each tag.
	entries     map[int][]byte
	size        image.Point
	piece       raster.Layout
	compression int
	planes      int
}

// readValues returns a tag's values as they are stored, and the size of one. There are none if they lie outside the file.
func (t *tiffPage) readValues(tag int) (values []byte, size int) {
	e := t.entries[tag]
	if e == nil {
		return nil, 1
	}
	size = max(map[uint16]int{3: 2, 4: 4}[t.order.Uint16(e[2:])], 1)
	length, at := size*int(t.order.Uint32(e[4:])), int(t.order.Uint32(e[8:]))
	if length <= 4 {
		return e[8 : 8+length], size
	} else if at+length > len(t.file) {
		return nil, 1
	}
	return t.file[at : at+length], size
}

// readNumber returns a tag's i-th value, or fallback if it has none.
func (t *tiffPage) readNumber(tag, i, fallback int) int {
	switch values, size := t.readValues(tag); {
	case i*size >= len(values):
		return fallback
	case size == 2:
		return int(t.order.Uint16(values[2*i:]))
	case size == 4:
		return int(t.order.Uint32(values[4*i:]))
	default:
		return int(values[i])
	}
}

// openTIFF finds the one directory that is no preview and no mask.
func openTIFF(file []byte) (page *tiffPage, err error) {
	const maxDirectories, previewOrMask = 16, 1 | 4
	if len(file) < 8 {
		return nil, errTIFFDirectory
	}
	var order binary.ByteOrder = binary.BigEndian
	if file[0] == 'I' {
		order = binary.LittleEndian
	}
	for n, at := 0, int(order.Uint32(file[4:])); at != 0 && at+2 <= len(file); n++ {
		t, end := &tiffPage{file: file, order: order, entries: map[int][]byte{}}, at+2+12*int(order.Uint16(file[at:]))
		if end+4 > len(file) {
			break
		}
		for e := range slices.Chunk(file[at+2:end], 12) {
			t.entries[int(order.Uint16(e))] = e
		}
		isPage := t.readNumber(tagSubfile, 0, 0)&previewOrMask == 0
		hasPage := page != nil && page.readNumber(tagSubfile, 0, 0)&previewOrMask == 0
		if n == maxDirectories || isPage && hasPage {
			return nil, errTIFFPages
		} else if isPage || page == nil {
			page = t
		}
		at = int(order.Uint32(file[end:]))
	}
	if page == nil {
		return nil, errTIFFDirectory
	}
	return page, page.readLayout()
}

func (t *tiffPage) readLayout() error {
	const maxSide, maxPadding = 1 << 20, 1024
	get := func(tag, fallback int) int { return t.readNumber(tag, 0, fallback) }
	t.size, t.compression, t.planes = image.Pt(get(tagWidth, 0), get(tagHeight, 0)), get(tagCompression, uncompressed), 1
	photometric, extra := get(tagPhotometric, whiteIsZero), get(tagExtra, 0)
	l := raster.Layout{
		Width: get(tagTileWidth, t.size.X), Height: get(tagTileRows, min(get(tagStripRows, t.size.Y), t.size.Y)),
		Bits: get(tagBits, 1), Channels: get(tagSamples, 1), LittleEndian: t.order == binary.LittleEndian,
		Colours:  map[int]int{whiteIsZero: 1, blackIsZero: 1, asPalette: 1, asRGB: 3, asYCbCr: 3, asCMYK: 4}[photometric],
		Inverted: photometric == whiteIsZero, Alpha: extra > 0, Premultiplied: extra == 1, Differences: get(tagPredictor, 1) == 2,
	}
	if t.compression == oldJPEG { // The file holds one whole JPEG.
		l.Width, l.Height = t.size.X, t.size.Y
	}
	if min(t.size.X, t.size.Y, l.Width, l.Height) <= 0 || max(t.size.X, t.size.Y) > maxSide ||
		l.Width > t.size.X+maxPadding || l.Height > t.size.Y+maxPadding {
		return errTIFFDirectory
	}
	if get(tagPlanar, 1) == 2 {
		t.planes = l.Channels
	}
	var readable bool
	switch t.compression {
	case uncompressed, withLZW, deflate, oldDeflate, packBits, withZstd:
		readable = photometric != asYCbCr
	case fax3, fax4:
		readable = l.Bits*l.Channels == 1 && (t.compression == fax4 || get(tagFaxOptions, 0)&1 == 0)
	case oldJPEG, withJPEG:
		readable = t.planes == 1 && l.Bits == 8 && l.Channels != 2 && (t.compression == withJPEG || get(tagOldJPEG, 0) > 0)
	}
	if !readable || !l.Valid() || get(tagSampleFormat, 1) != 1 || get(tagPredictor, 1) > 2 || photometric == asPalette && l.Bits > 8 {
		return errTIFFRare
	}
	for i := 0; photometric == asPalette && i < 3<<l.Bits; i++ {
		level := t.readNumber(tagPalette, i%3<<l.Bits+i/3, -1)
		if level < 0 {
			return errTIFFDirectory
		}
		l.Palette = append(l.Palette, byte(level>>8))
	}
	t.piece = l
	return nil
}

// MeasureTIFF returns the size of a TIFF's picture, and the memory that DecodeTIFF takes beside its Canvas. It refuses a
// file of several pages.
func MeasureTIFF(file []byte) (size image.Point, memory int64, err error) {
	t, err := openTIFF(file)
	if err != nil {
		return size, 0, err
	}
	switch t.compression {
	case oldJPEG, withJPEG:
		memory = int64(t.piece.Width * t.piece.Height * max(3, 8*(t.piece.Channels-3)))
	case withZstd:
		memory = int64(t.planes * maxZstdWindow)
	}
	return t.size, memory, nil
}

// DecodeTIFF returns a TIFF in stored position as a Canvas gives it, with transparent pixels over white. The caller bounds
// the memory by MeasureTIFF.
func DecodeTIFF(ctx context.Context, file []byte) (*image.YCbCr, error) {
	t, err := openTIFF(file)
	if err != nil {
		return nil, err
	}
	canvas, planes := NewCanvas(t.size.X, t.size.Y), make([]io.Reader, t.planes)
	across, down := (t.size.X-1)/t.piece.Width+1, (t.size.Y-1)/t.piece.Height+1
	for n := range across * down {
		l, left, top := t.piece, n%across*t.piece.Width, n/across*t.piece.Height
		for i := 0; i < t.planes && err == nil; i++ {
			planes[i], err = t.openPiece(ctx, i*across*down+n, &l)
		}
		height := min(t.piece.Height, t.size.Y-top)
		if err == nil && (l.Width < min(t.piece.Width, t.size.X-left) || l.Height < height) {
			err = io.ErrUnexpectedEOF
		} else if l.Height = height; err == nil {
			err = l.ReadRows(ctx, planes, func(y int, rgb []byte) { canvas.Put(left, top+y, 1, rgb[:3*min(l.Width, t.piece.Width)]) })
		}
		if err != nil {
			return nil, fmt.Errorf("%w: the rows of a TIFF: %w", ErrCorrupt, err)
		}
	}
	return canvas.Finish(), nil
}

// openPiece returns the decompressed samples of the n-th piece. A JPEG changes the layout.
func (t *tiffPage) openPiece(ctx context.Context, n int, l *raster.Layout) (io.Reader, error) {
	at := t.readNumber(tagTiles, n, t.readNumber(tagStrips, n, len(t.file)))
	length := t.readNumber(tagTileBytes, n, t.readNumber(tagStripBytes, n, len(t.file)))
	if t.compression == oldJPEG {
		at, length = t.readNumber(tagOldJPEG, 0, 0), len(t.file)
	}
	data := t.file[min(at, len(t.file)):min(at+length, len(t.file))]
	if t.compression == oldJPEG || t.compression == withJPEG {
		// The shared tables go before the piece, and an Adobe segment tells the decoder whether the colours are YCbCr.
		adobe := []byte("\xff\xd8\xff\xee\x00\x0eAdobe\x00\x64\x00\x00\x00\x00\x00")
		if t.compression == oldJPEG || t.readNumber(tagPhotometric, 0, 0) == asYCbCr {
			adobe[len(adobe)-1] = 1
		}
		tables, _ := t.readValues(tagJPEGTables)
		tables = bytes.TrimSuffix(bytes.TrimPrefix(tables, adobe[:2]), []byte("\xff\xd9"))
		return l.OpenJPEG(ctx, slices.Concat(adobe, tables, bytes.TrimPrefix(data, adobe[:2])), 8)
	}
	if t.readNumber(tagFillOrder, 0, 1) == 2 {
		data = bytes.Clone(data)
		for i, b := range data {
			data[i] = bits.Reverse8(b)
		}
	}
	switch r := bytes.NewReader(data); t.compression {
	case fax3, fax4:
		group := map[int]ccitt.SubFormat{fax3: ccitt.Group3, fax4: ccitt.Group4}[t.compression]
		return ccitt.NewReader(r, ccitt.MSB, group, l.Width, l.Height, &ccitt.Options{Invert: true}), nil
	case withLZW:
		return lzw.NewReader(r, lzw.MSB, 8), nil
	case deflate, oldDeflate:
		return zlib.NewReader(r)
	case packBits:
		return raster.NewRunReader(data), nil
	case withZstd:
		return zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(maxZstdWindow))
	default:
		return r, nil
	}
}
