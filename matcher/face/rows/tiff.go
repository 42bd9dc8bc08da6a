//go:build cgo && !nodlib

package rows

/*
#cgo pkg-config: libtiff-4
#include <stdlib.h>
#include <string.h>
#include <tiffio.h>

typedef struct {
	const unsigned char *bytes;
	toff_t size, at;
	TIFF *tiff;
	TIFFRGBAImage image;
	int begun, damaged;
	// A piece is a strip or a tile, which libtiff decodes whole.
	uint32_t piece_rows;
	uint64_t piece_bytes;
} tiff_reader;

enum { TIFF_READY, TIFF_DAMAGED, TIFF_RARE, TIFF_PAGES };
enum { MAX_DIRECTORIES = 16 };

static tmsize_t read_tiff_bytes(thandle_t handle, void *out, tmsize_t count) {
	tiff_reader *r = handle;
	if (count < 0 || r->at >= r->size) return 0;
	if ((toff_t)count > r->size - r->at) count = r->size - r->at;
	memcpy(out, r->bytes + r->at, count);
	r->at += count;
	return count;
}

static toff_t seek_tiff(thandle_t handle, toff_t to, int from) {
	tiff_reader *r = handle;
	return r->at = to + (from == SEEK_CUR ? r->at : from == SEEK_END ? r->size : 0);
}

static tmsize_t write_no_tiff(thandle_t handle, void *in, tmsize_t count) { return -1; }
static int close_no_tiff(thandle_t handle) { return 0; }
static toff_t size_tiff(thandle_t handle) { return ((tiff_reader *)handle)->size; }

// note_tiff_message keeps libtiff's messages, which may quote the file, out of the log. What libjpeg reports are lost pixels.
static int note_tiff_message(TIFF *tiff, void *handle, const char *module, const char *format, va_list args) {
	if (module && !strcmp(module, "JPEGLib")) ((tiff_reader *)handle)->damaged = 1;
	return 1;
}

// find_tiff_page goes to the one directory that is no preview and no mask.
static int find_tiff_page(TIFF *tiff) {
	int page = -1;
	for (int n = 0; n < MAX_DIRECTORIES; n++) {
		uint32_t kind = 0;
		TIFFGetField(tiff, TIFFTAG_SUBFILETYPE, &kind);
		if (!(kind & (FILETYPE_REDUCEDIMAGE | FILETYPE_MASK))) {
			if (page >= 0) return TIFF_PAGES;
			page = n;
		}
		if (TIFFLastDirectory(tiff) || !TIFFReadDirectory(tiff)) {
			return TIFFSetDirectory(tiff, page < 0 ? 0 : page) ? TIFF_READY : TIFF_DAMAGED;
		}
	}
	return TIFF_PAGES;
}

static int start_tiff(tiff_reader *r, tmsize_t max_memory) {
	TIFFOpenOptions *options = TIFFOpenOptionsAlloc();
	if (!options) return TIFF_DAMAGED;
	TIFFOpenOptionsSetMaxSingleMemAlloc(options, max_memory);
	TIFFOpenOptionsSetErrorHandlerExtR(options, note_tiff_message, r);
	TIFFOpenOptionsSetWarningHandlerExtR(options, note_tiff_message, r);
	r->tiff = TIFFClientOpenExt("", "rm", r, read_tiff_bytes, write_no_tiff, seek_tiff, close_no_tiff, size_tiff, NULL, NULL, options);
	TIFFOpenOptionsFree(options);
	if (!r->tiff) return TIFF_DAMAGED;
	int found = find_tiff_page(r->tiff);
	if (found != TIFF_READY) return found;
	char why[1024];
	if (!TIFFRGBAImageOK(r->tiff, why) || !TIFFRGBAImageBegin(&r->image, r->tiff, 1, why)) return TIFF_RARE;
	r->begun = 1;
	r->image.req_orientation = r->image.orientation; // The caller turns the picture.
	int tiled = TIFFIsTiled(r->tiff);
	TIFFGetFieldDefaulted(r->tiff, tiled ? TIFFTAG_TILELENGTH : TIFFTAG_ROWSPERSTRIP, &r->piece_rows);
	r->piece_bytes = tiled ? TIFFTileSize64(r->tiff) : TIFFStripSize64(r->tiff);
	if (!r->piece_rows || !r->piece_bytes || r->piece_bytes >> 40) return TIFF_DAMAGED;
	if (!r->image.isContig) r->piece_bytes *= 4;
	return TIFF_READY;
}

static int read_tiff_rows(tiff_reader *r, uint32_t top, uint32_t count, uint32_t *out) {
	r->image.row_offset = top;
	return TIFFRGBAImageGet(&r->image, out, r->image.width, count) && !r->damaged;
}

static void close_tiff(tiff_reader *r) {
	if (r->begun) TIFFRGBAImageEnd(&r->image);
	if (r->tiff) TIFFClose(r->tiff);
	free(r);
}
*/
import "C"

import (
	"context"
	"fmt"
	"image"
	"runtime"
)

const (
	// maxBandBytes bounds the rows that are held at once. A longer strip is decoded again for each band of it.
	maxBandBytes = 24 << 20
	// maxTIFFAllocation bounds each allocation of libtiff.
	maxTIFFAllocation = 160_000_000
)

// tiffFile is an open TIFF.
type tiffFile struct {
	reader *C.tiff_reader
	pin    runtime.Pinner
	size   image.Point
}

func openTIFF(file []byte) (*tiffFile, error) {
	if len(file) == 0 {
		return nil, ErrCorrupt
	}
	t := &tiffFile{reader: (*C.tiff_reader)(C.calloc(1, C.sizeof_tiff_reader))}
	t.pin.Pin(&file[0])
	t.reader.bytes, t.reader.size = (*C.uchar)(&file[0]), C.toff_t(len(file))
	outcome := C.start_tiff(t.reader, maxTIFFAllocation)
	t.size = image.Pt(int(t.reader.image.width), int(t.reader.image.height))
	if outcome == C.TIFF_READY && min(t.size.X, t.size.Y) > 0 && max(t.size.X, t.size.Y) < 1<<31 {
		return t, nil
	}
	t.close()
	switch outcome {
	case C.TIFF_PAGES:
		return nil, UnsupportedError("The TIFF has several pages: send the page with the photo alone.")
	case C.TIFF_RARE:
		return nil, UnsupportedError("The TIFF has a rare kind of colours or compression: send it as a JPEG.")
	}
	return nil, fmt.Errorf("%w: the directory of a TIFF", ErrCorrupt)
}

func (t *tiffFile) close() {
	C.close_tiff(t.reader)
	t.pin.Unpin()
}

// countBandRows returns how many rows are read at once.
func (t *tiffFile) countBandRows() int {
	return max(1, min(int(t.reader.piece_rows), t.size.Y, maxBandBytes/(4*t.size.X)))
}

// MeasureTIFF returns the size of a TIFF's picture, and the memory that DecodeTIFF takes beside its Canvas. It refuses a
// file of several pages.
func MeasureTIFF(file []byte) (size image.Point, memory int64, err error) {
	t, err := openTIFF(file)
	if err != nil {
		return size, 0, err
	}
	defer t.close()
	return t.size, int64(t.reader.piece_bytes) + int64(4*t.size.X*t.countBandRows()), nil
}

// DecodeTIFF returns a TIFF in stored position as a Canvas gives it, with transparent pixels over white. The caller bounds
// the memory by MeasureTIFF.
func DecodeTIFF(ctx context.Context, file []byte) (*image.YCbCr, error) {
	t, err := openTIFF(file)
	if err != nil {
		return nil, err
	}
	defer t.close()
	width, bandRows := t.size.X, t.countBandRows()
	canvas, band, row := NewCanvas(width, t.size.Y), make([]uint32, width*bandRows), make([]byte, 3*width)
	for top := 0; top < t.size.Y; top += bandRows {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		count := min(bandRows, t.size.Y-top)
		if C.read_tiff_rows(t.reader, C.uint32_t(top), C.uint32_t(count), (*C.uint32_t)(&band[0])) == 0 {
			return nil, fmt.Errorf("%w: the rows of a TIFF", ErrCorrupt)
		}
		for y := range count {
			for x, p := range band[y*width : (y+1)*width] {
				white := 255 - p>>24 // The colours come multiplied by their alpha.
				for channel := range 3 {
					row[3*x+channel] = uint8(min(p>>(8*channel)&255+white, 255))
				}
			}
			canvas.Put(0, top+y, 1, row)
		}
	}
	return canvas.Finish(), nil
}
