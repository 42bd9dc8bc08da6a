package heif

import (
	"bytes"
	"fmt"
	"image"
	"slices"

	"vigie/matcher/face/rows"
)

// maxSide keeps products of sizes far from overflow. Callers set the real limit.
const maxSide = 1 << 20

// maxShared bounds the bytes that are decoded again because tiles share them.
const maxShared = 16 << 20

const errRare = rows.UnsupportedError("The HEIC or AVIF file is of a rare kind: send the photo as a JPEG.")

// Header is what the container says of the primary picture.
type Header struct {
	// Size is that of the picture in stored position, after cropping.
	Size image.Point
	// Orientation says how the container turns and mirrors the picture, as an EXIF orientation from 1 to 8. The EXIF
	// metadata of the file only repeat that, and the standard has readers ignore them.
	Orientation int
	// Memory estimates what Decode takes, in bytes.
	Memory int64

	// corner is where the crop begins.
	corner image.Point
	colour layer
	// alpha has no tiles if the picture is opaque.
	alpha layer
}

// layer is the colours or the transparency of a picture, as tiles in reading order.
type layer struct {
	owner          *item
	tiles          []*item
	columns        int
	size, tileSize image.Point
}

// Detect reports whether a file says that it holds still pictures, as HEIC and AVIF files do and videos do not.
func Detect(file []byte) bool {
	if len(file) < 8 || string(file[4:8]) != "ftyp" {
		return false
	}
	for brand := range slices.Chunk(findBox(file, "ftyp"), 4) {
		if slices.Contains([]string{"mif1", "heic", "heix", "avif"}, string(brand)) {
			return true
		}
	}
	return false
}

// ReadHeader reads the container without decoding a pixel. It refuses animations.
func ReadHeader(file []byte) (h Header, err error) {
	if findBox(file, "moov") != nil {
		return h, rows.UnsupportedError("The HEIC or AVIF file is animated: send a still photo.")
	}
	primary := readPrimary(file)
	if primary == nil {
		return h, fmt.Errorf("%w: the container names no picture", rows.ErrCorrupt)
	}
	if h.colour, err = readLayer(primary, len(file)); err != nil {
		return h, err
	}
	if i := slices.IndexFunc(primary.auxiliaries, isAlpha); i >= 0 {
		if h.alpha, err = readLayer(primary.auxiliaries[i], len(file)); err != nil {
			return h, err
		}
		if h.alpha.tileSize != h.colour.tileSize || h.alpha.columns != h.colour.columns || len(h.alpha.tiles) != len(h.colour.tiles) {
			return h, errRare
		}
	}
	h.Size, h.Orientation = h.colour.size, 1
	h.Memory = h.estimateMemory()
	for _, p := range primary.properties {
		if err := h.applyTransform(p); err != nil {
			return h, err
		}
	}
	return h, nil
}

func isAlpha(it *item) bool {
	f, _, _ := openFullBox(it.findProperty("auxC"))
	name, _, _ := bytes.Cut(f.rest, []byte{0})
	return string(name) == "urn:mpeg:hevc:2015:auxid:1" || string(name) == "urn:mpeg:mpegB:cicp:systems:auxiliary:alpha"
}

// readSize returns the size of a coded picture.
func (it *item) readSize() image.Point {
	f, _, _ := openFullBox(it.findProperty("ispe"))
	return image.Pt(f.readEither(true), f.readEither(true))
}

// readLayer finds the tiles of a picture, and checks that they cover it. A picture that is no grid is its own tile.
func readLayer(it *item, fileBytes int) (layer, error) {
	l := layer{owner: it, tiles: []*item{it}, columns: 1, size: it.readSize()}
	lines := 1
	if it.kind == "grid" {
		if it.countBytes() > fileBytes {
			return l, fmt.Errorf("%w: a grid is larger than the file", rows.ErrCorrupt)
		}
		f := &fields{rest: bytes.Join(it.extents, nil)}
		wide := f.readNumber(2)&1 != 0
		lines, l.columns = 1+int(f.readNumber(1)), 1+int(f.readNumber(1))
		l.tiles, l.size = it.tiles, image.Pt(f.readEither(wide), f.readEither(wide))
	}
	if len(l.tiles) != lines*l.columns {
		return l, fmt.Errorf("%w: tiles are missing", rows.ErrCorrupt)
	}
	l.tileSize = l.tiles[0].readSize()
	covers := func(size, tile, count int) bool {
		return size <= maxSide && tile <= maxSide && size > tile*(count-1) && size <= tile*count
	}
	if !covers(l.size.X, l.tileSize.X, l.columns) || !covers(l.size.Y, l.tileSize.Y, lines) {
		return l, fmt.Errorf("%w: the tiles do not fit the picture", rows.ErrCorrupt)
	}
	coded := 0
	for _, tile := range l.tiles {
		if tile.kind != "hvc1" && tile.kind != "av01" {
			return l, errRare
		}
		n := tile.countBytes()
		if coded += n; n == 0 || coded > fileBytes+maxShared || tile.readSize() != l.tileSize {
			return l, fmt.Errorf("%w: a tile is cut or has another size", rows.ErrCorrupt)
		}
	}
	return l, nil
}

// estimateMemory returns the peak of Decode. It allows a codec twice the frame that it decodes.
func (h *Header) estimateMemory() int64 {
	tile := h.colour.tiles[0]
	deep, subsampled := true, false
	if c := tile.findProperty("hvcC"); len(c) > 17 { // ISO/IEC 14496-15, 8.3.3.1
		deep, subsampled = c[17]&7 > 0, c[16]&3 <= 1
	} else if c := tile.findProperty("av1C"); len(c) > 2 { // AV1 Codec ISO Media File Format Binding, 2.3.3
		deep, subsampled = c[2]&0x40 != 0, c[2]&0x0c == 0x0c
	}
	frame := 3.0 // This and working are bytes a pixel.
	if deep {
		frame *= 2
	}
	if subsampled {
		frame /= 2
	}
	working := 2 * frame
	if h.alpha.tiles != nil {
		working *= 2
	}
	return int64(working*float64(h.colour.tileSize.X*h.colour.tileSize.Y)) + rows.CanvasBytes(h.Size.X, h.Size.Y)
}

// These give, for each EXIF orientation, the one that results from a quarter turn anticlockwise, from swapping left and
// right, and from swapping top and bottom.
var (
	afterTurn      = [9]int{1: 8, 8: 3, 3: 6, 6: 1, 2: 5, 5: 4, 4: 7, 7: 2}
	afterLeftRight = [9]int{1: 2, 2: 1, 3: 4, 4: 3, 5: 6, 6: 5, 7: 8, 8: 7}
	afterTopBottom = [9]int{1: 4, 4: 1, 2: 3, 3: 2, 5: 8, 8: 5, 6: 7, 7: 6}
)

// applyTransform adds a property to the header if it crops, turns or mirrors the picture (ISO/IEC 23008-12, 6.5).
func (h *Header) applyTransform(p box) error {
	f := &fields{rest: p.content}
	switch p.kind {
	case "irot":
		for range f.readNumber(1) & 3 {
			h.Orientation = afterTurn[h.Orientation]
		}
	case "imir":
		if f.readNumber(1)&1 == 1 {
			h.Orientation = afterLeftRight[h.Orientation]
		} else {
			h.Orientation = afterTopBottom[h.Orientation]
		}
	case "clap":
		if h.Orientation != 1 { // Cropping comes first in every file that follows ISO/IEC 23000-22.
			return errRare
		}
		return h.crop(f)
	}
	return nil
}

// crop reads a clean aperture: its size and the offset of its centre, as four fractions.
func (h *Header) crop(f *fields) error {
	var v [4]float64
	for i := range v {
		v[i] = float64(int32(f.readNumber(4))) / float64(max(f.readNumber(4), 1))
	}
	size := image.Pt(int(v[0]), int(v[1]))
	corner := image.Pt(int(v[2]+(float64(h.Size.X)-v[0])/2), int(v[3]+(float64(h.Size.Y)-v[1])/2))
	if part := (image.Rectangle{Min: corner, Max: corner.Add(size)}); part.Empty() || !part.In(image.Rectangle{Max: h.Size}) {
		return fmt.Errorf("%w: the crop lies outside the picture", rows.ErrCorrupt)
	}
	h.Size, h.corner = size, h.corner.Add(corner)
	return nil
}

// CountPixels returns how many pixels the picture has before it is cropped. Decode decodes them all.
func (h *Header) CountPixels() int { return h.colour.size.X * h.colour.size.Y }
