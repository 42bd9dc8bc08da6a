package face

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"image/png"

	"golang.org/x/image/bmp"
	"golang.org/x/image/tiff"
	"golang.org/x/image/webp"

	"vigie/matcher/face/heif"
	"vigie/matcher/face/internal/decoder"
	"vigie/matcher/face/jp2"
	"vigie/matcher/face/pdf"
	"vigie/matcher/face/rows"
	"vigie/watchlist"
)

// The gate's limits. They are what a photo of a person needs, with room.
const (
	defaultMaxBytes  = 30 << 20
	defaultMaxPixels = 110_000_000
	maxSide          = 16_384
	minSide          = 32
	// maxAspect refuses strips, which show nobody.
	maxAspect = 8
	// maxScans bounds progressive JPEGs: each scan walks the whole picture,
	// and a few bytes make one. Cameras and editors write some ten.
	maxScans = 64
)

type format int

const (
	formatJPEG format = iota + 1
	formatPNG
	formatWebP
	formatJP2
	formatBMP
	formatGIF
	formatTIFF
	formatHEIF
	formatPDF
)

// header is what the gate learned without decoding a pixel.
type header struct {
	format        format
	width, height int
	// orientation is the EXIF orientation, 1 to 8.
	orientation int
	// components of a JPEG: 1, 3 or 4.
	components int
	// reducing says that decodeReducing reads the file.
	reducing bool
	// pages has the sizes of a PDF's pages with pictures, until choosePage has set page to the one that is read.
	pages []image.Point
	page  int
}

func (h header) long() int { return max(h.width, h.height) }

// upright gives the size after the orientation is applied.
func (h header) upright() (width, height int) {
	if h.orientation >= 5 {
		return h.height, h.width
	}
	return h.width, h.height
}

// gate judges a file by its first bytes and its header: size, kind, dimensions,
// memory to decode it, animation, number of scans. It costs microseconds, for a PDF or TIFF
// milliseconds, and takes no slot.
type gate struct {
	maxBytes  int64
	maxPixels int
	// strips lets through pictures of any proportions.
	strips bool
	// inGo judges as a build without the C libraries does.
	inGo bool
}

// forPages returns the gate for pictures of documents, which may be cropped to the strip of the zone.
func (g gate) forPages() gate {
	g.strips = true
	return g
}

func (g gate) check(b []byte) (header, error) {
	if int64(len(b)) > g.maxBytes {
		return header{}, refuse(watchlist.FaceImageTooLarge, nil, "The file has more than %d bytes: send a smaller photo.", g.maxBytes)
	}
	f, err := sniff(b)
	if err != nil {
		return header{}, err
	}
	p, err := planDecoding(f, b, g.inGo || !rows.Available)
	if err != nil {
		return header{}, decodeError(err)
	}
	cfg := p.Config
	// choosePage may pass over a first page that holds a mere strip, such as a letterhead.
	if err := g.checkSize(cfg); err != nil && len(p.pages) < 2 {
		return header{}, err
	}
	if p.pixels > g.maxPixels {
		return header{}, refuse(watchlist.FaceImageTooLarge, nil,
			"The pictures in the file have more than %d megapixels: send it smaller.", g.maxPixels/1_000_000)
	}
	if p.memory > maxDecodeBytes {
		return header{}, refuse(watchlist.FaceImageTooLarge, nil, "Decoding this photo of %d x %d px takes more than %d MB: send it smaller, or as a baseline JPEG.", cfg.Width, cfg.Height, maxDecodeBytes/1_000_000)
	}
	if f == formatJPEG && countScans(b) > maxScans {
		return header{}, errUnsupported(fmt.Sprintf("The JPEG has more than %d scans", maxScans))
	}
	return header{
		format: f, width: cfg.Width, height: cfg.Height,
		orientation: p.orientation, components: components(cfg.ColorModel), reducing: p.reducing, pages: p.pages,
	}, nil
}

func (g gate) checkSize(cfg image.Config) error {
	w, h := cfg.Width, cfg.Height
	pixels := w * h // both below 1<<31 by their formats
	if deep(cfg.ColorModel) {
		pixels *= 2 // 16 bits a channel take twice the memory
	}
	switch {
	case w <= 0 || h <= 0:
		return errCorrupt(errors.New("no dimensions"))
	case w > maxSide || h > maxSide || pixels > g.maxPixels:
		return refuse(watchlist.FaceImageTooLarge, nil, "The photo has %d x %d px, more than %d a side or %d megapixels: send it smaller.", w, h, maxSide, g.maxPixels/1_000_000)
	case w < minSide || h < minSide:
		return refuse(watchlist.FaceImageTooSmall, nil, "The photo has %d x %d px and needs %d a side: send the original.", w, h, minSide)
	case !g.strips && (w > maxAspect*h || h > maxAspect*w):
		return errUnsupported(fmt.Sprintf("A strip of %d x %d px is no portrait", w, h))
	}
	return nil
}

// components tells how many a JPEG has from the colours it decodes to.
func components(m color.Model) int {
	switch m {
	case color.GrayModel:
		return 1
	case color.CMYKModel:
		return 4
	}
	return 3
}

func deep(m color.Model) bool {
	return m == color.NRGBA64Model || m == color.RGBA64Model || m == color.Gray16Model
}

// sniff tells the format by content, never by name or declared type, and
// refuses animations.
func sniff(b []byte) (format, error) {
	at := func(off int, s string) bool {
		return len(b) >= off+len(s) && string(b[off:off+len(s)]) == s
	}
	switch {
	case len(b) == 0:
		return 0, errCorrupt(errors.New("empty file"))
	case at(0, "\xff\xd8\xff"):
		return formatJPEG, nil
	case at(0, "\x89PNG\r\n\x1a\n"):
		if animatedPNG(b) {
			return 0, errUnsupported("The PNG is animated")
		}
		return formatPNG, nil
	case at(0, "RIFF") && at(8, "WEBP"):
		if at(12, "VP8X") && len(b) > 20 && b[20]&0x02 != 0 {
			return 0, errUnsupported("The WebP is animated")
		}
		return formatWebP, nil
	case jp2.Detect(b):
		return formatJP2, nil
	case at(0, "GIF8"):
		if bytes.Contains(b, []byte("NETSCAPE2.0")) { // the extension that makes an animation loop
			return 0, errUnsupported("The GIF is animated")
		}
		return formatGIF, nil
	case at(0, "BM") && at(6, "\x00\x00\x00\x00"):
		return formatBMP, nil
	case at(0, "II*\x00") || at(0, "MM\x00*"):
		return formatTIFF, nil
	case heif.Detect(b):
		return formatHEIF, nil
	case at(4, "ftyp"):
		return 0, errUnsupported("The file is a video or an animation")
	case pdf.Detect(b):
		return formatPDF, nil
	}
	return 0, errUnsupported("The file is not a photo that Vigie reads")
}

// animatedPNG looks for the acTL chunk before the first pixel data.
func animatedPNG(b []byte) bool {
	for off := 8; off+8 <= len(b); {
		size := binary.BigEndian.Uint32(b[off:])
		switch string(b[off+4 : off+8]) {
		case "acTL":
			return true
		case "IDAT", "IEND":
			return false
		}
		if uint64(size) > uint64(len(b)) {
			return false
		}
		off += int(size) + 12
	}
	return false
}

// countScans counts the scans of a JPEG's picture.
func countScans(b []byte) (n int) {
	for marker := range segments(b) {
		if marker == markerScan {
			n++
		}
	}
	return n
}

func decodeConfig(f format, b []byte) (cfg image.Config, err error) {
	defer recoverAs(&err)
	switch r := bytes.NewReader(b); f {
	case formatJPEG:
		return jpeg.DecodeConfig(r)
	case formatPNG:
		return png.DecodeConfig(r)
	case formatBMP:
		return bmp.DecodeConfig(r)
	case formatGIF:
		return gif.DecodeConfig(r)
	case formatTIFF:
		return tiff.DecodeConfig(r)
	case formatJP2:
		head, err := jp2.ReadHeader(b)
		return image.Config{ColorModel: color.YCbCrModel, Width: head.Width, Height: head.Height}, err
	default:
		return webp.DecodeConfig(r)
	}
}

// decodeError tells a file that is broken from one that is merely unusual.
func decodeError(err error) error {
	if refusal := libraryError(err); refusal != nil {
		return refusal
	}
	if why, ok := errors.AsType[rows.UnsupportedError](err); ok {
		return refuse(watchlist.FaceUnsupported, nil, "%s", why)
	}
	switch {
	case errors.Is(err, decoder.ErrMissing):
		return refuse(watchlist.FaceUnsupported, err, "PDF and TIFF need the program vigie-decode, which is missing or does not start: "+
			"send a JPEG, or have it installed beside vigie (make install) and the node restarted.")
	case errors.Is(err, decoder.ErrOverLimit):
		return refuse(watchlist.FaceImageTooLarge, err, "Decoding this file takes too much memory or time: send it smaller, or as a JPEG.")
	case errors.Is(err, rows.ErrAbsent):
		return errUnsupported("This build of Vigie reads no HEIC, AVIF or PDF")
	}
	var j jpeg.UnsupportedError
	var p png.UnsupportedError
	if errors.As(err, &j) || errors.As(err, &p) || errors.As(err, new(tiff.UnsupportedError)) || errors.Is(err, bmp.ErrUnsupported) ||
		errors.Is(err, jp2.ErrUnsupported) || errors.Is(err, jp2.ErrAbsent) {
		return errRare(err)
	}
	return errCorrupt(err)
}

// recoverAs turns a decoder's panic into an error, which names the type of the
// panic alone: its value may hold what was on the photo.
func recoverAs(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("decoder panicked with a %T", p)
	}
}
