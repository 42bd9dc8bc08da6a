//go:build cgo && !nodlib

package rows

/*
#cgo pkg-config: libpng
#include <png.h>
#include <stdlib.h>
#include <string.h>

typedef struct { png_structp png; png_infop info; const unsigned char *bytes; size_t left; } png_reader;

static void read_png_bytes(png_structp png, png_bytep out, size_t count) {
	png_reader *r = png_get_io_ptr(png);
	if (count > r->left) png_error(png, "cut");
	memcpy(out, r->bytes, count);
	r->bytes += count;
	r->left -= count;
}

static void fail_png(png_structp png, png_const_charp message) { png_longjmp(png, 1); }
static void ignore_png_warning(png_structp png, png_const_charp message) {}

// start_png prepares rows of 8-bit red, green and blue over white. It returns the number of passes, or 0 if the file is
// damaged or has another size than the caller has approved.
static int start_png(png_reader *r, unsigned width, unsigned height) {
	r->png = png_create_read_struct(PNG_LIBPNG_VER_STRING, NULL, fail_png, ignore_png_warning);
	if (!r->png || !(r->info = png_create_info_struct(r->png))) return 0;
	if (setjmp(png_jmpbuf(r->png))) return 0;
	png_set_read_fn(r->png, r, read_png_bytes);
	png_set_keep_unknown_chunks(r->png, PNG_HANDLE_CHUNK_NEVER, NULL, -1); // Skip all metadata.
	png_read_info(r->png, r->info);
	if (png_get_image_width(r->png, r->info) != width || png_get_image_height(r->png, r->info) != height) return 0;
	png_color_16 white = {0, 255, 255, 255, 255};
	png_set_expand(r->png);
	png_set_scale_16(r->png);
	png_set_gray_to_rgb(r->png);
	png_set_background(r->png, &white, PNG_BACKGROUND_GAMMA_SCREEN, 0, 1.0);
	png_read_update_info(r->png, r->info);
	if (png_get_rowbytes(r->png, r->info) != 3 * (size_t)width) return 0;
	return png_get_interlace_type(r->png, r->info) == PNG_INTERLACE_NONE ? 1 : PNG_INTERLACE_ADAM7_PASSES;
}

static int read_png_row(png_reader *r, unsigned char *row) {
	if (setjmp(png_jmpbuf(r->png))) return 0;
	png_read_row(r->png, row, NULL);
	return 1;
}

static void close_png(png_reader *r) {
	png_destroy_read_struct(&r->png, &r->info, NULL);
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

// Available reports whether this build has the decoders.
const Available = true

// pass says which pixels one pass over a PNG holds: the first, and the distances to the others.
type pass struct{ x, y, across, down int }

// adam7 lists the passes of an interlaced PNG (ISO/IEC 15948, 8.2).
var adam7 = []pass{{0, 0, 8, 8}, {4, 0, 8, 8}, {0, 4, 4, 8}, {2, 0, 4, 4}, {0, 2, 2, 4}, {1, 0, 2, 2}, {0, 1, 1, 2}}

// DecodePNG returns a PNG of the given size as a Canvas gives it, with transparent pixels over white.
func DecodePNG(ctx context.Context, file []byte, size image.Point) (*image.YCbCr, error) {
	if len(file) == 0 {
		return nil, ErrCorrupt
	}
	var pin runtime.Pinner
	pin.Pin(&file[0])
	defer pin.Unpin()
	r := (*C.png_reader)(C.calloc(1, C.sizeof_png_reader))
	defer C.close_png(r)
	r.bytes, r.left = (*C.uchar)(&file[0]), C.size_t(len(file))
	passes := adam7
	switch C.start_png(r, C.uint(size.X), C.uint(size.Y)) {
	case 0:
		return nil, fmt.Errorf("%w: the header of a PNG", ErrCorrupt)
	case 1:
		passes = []pass{{0, 0, 1, 1}}
	}
	canvas, row := NewCanvas(size.X, size.Y), make([]byte, 3*size.X)
	for _, p := range passes {
		for y := p.y; y < size.Y && p.x < size.X; y += p.down {
			if ctx.Err() != nil {
				return nil, context.Cause(ctx)
			}
			if C.read_png_row(r, (*C.uchar)(&row[0])) == 0 {
				return nil, fmt.Errorf("%w: a row of a PNG", ErrCorrupt)
			}
			canvas.Put(p.x, y, p.across, row)
		}
	}
	return canvas.Finish(), nil
}
