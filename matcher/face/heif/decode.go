//go:build cgo && !nodlib

package heif

/*
#cgo pkg-config: libde265 dav1d
#include <dav1d/dav1d.h>
#include <errno.h>
#include <libde265/de265.h>
#include <string.h>

// frame is a decoded tile in its codec's memory, until release_frame. A grey one has no planes of chroma.
typedef struct {
	const uint8_t *planes[3];
	int strides[3], bits[3], width, height, shift_x, shift_y, matrix, full_range;
	de265_decoder_context *hevc;
	Dav1dPicture av1;
} frame;

// decode_hevc decodes units that have start codes. It returns 0 if they are damaged.
static int decode_hevc(const void *bytes, int size, frame *f) {
	if (!(f->hevc = de265_new_decoder()) || de265_push_data(f->hevc, bytes, size, 0, NULL) || de265_flush_data(f->hevc)) return 0;
	const struct de265_image *image = NULL;
	for (int more = 1; more && !image; image = de265_peek_next_picture(f->hevc))
		if (de265_decode(f->hevc, &more) != DE265_OK) return 0;
	if (!image) return 0;
	enum de265_chroma chroma = de265_get_chroma_format(image);
	for (int i = 0; i < (chroma == de265_chroma_mono ? 1 : 3); i++) {
		f->planes[i] = de265_get_image_plane(image, i, &f->strides[i]);
		f->bits[i] = de265_get_bits_per_pixel(image, i);
	}
	f->width = de265_get_image_width(image, 0), f->height = de265_get_image_height(image, 0);
	f->shift_x = chroma != de265_chroma_444, f->shift_y = chroma == de265_chroma_420;
	f->matrix = de265_get_image_matrix_coefficients(image), f->full_range = de265_get_image_full_range_flag(image);
	return 1;
}

// decode_av1 returns 0 if the data are damaged, or describe more pixels than the caller has approved.
static int decode_av1(const void *bytes, size_t size, unsigned max_pixels, frame *f) {
	Dav1dSettings settings;
	dav1d_default_settings(&settings);
	settings.n_threads = settings.max_frame_delay = 1;
	settings.all_layers = 0;
	settings.frame_size_limit = max_pixels;
	settings.logger.callback = NULL;
	Dav1dContext *context = NULL;
	Dav1dData data = {0};
	uint8_t *copy = dav1d_data_create(&data, size);
	int err = copy ? dav1d_open(&context, &settings) : -1;
	if (!err) {
		memcpy(copy, bytes, size);
		err = dav1d_send_data(context, &data);
	}
	if (!err && (err = dav1d_get_picture(context, &f->av1)) == DAV1D_ERR(EAGAIN)) err = dav1d_get_picture(context, &f->av1);
	dav1d_data_unref(&data);
	dav1d_close(&context);
	if (err) return 0;
	Dav1dPicture *p = &f->av1;
	for (int i = 0; i < (p->p.layout == DAV1D_PIXEL_LAYOUT_I400 ? 1 : 3); i++)
		f->planes[i] = p->data[i], f->strides[i] = p->stride[i > 0], f->bits[i] = p->p.bpc;
	f->width = p->p.w, f->height = p->p.h;
	f->shift_x = p->p.layout != DAV1D_PIXEL_LAYOUT_I444, f->shift_y = p->p.layout == DAV1D_PIXEL_LAYOUT_I420;
	f->matrix = p->seq_hdr->mtrx, f->full_range = p->seq_hdr->color_range;
	return 1;
}

static void release_frame(frame *f) {
	if (f->hevc) de265_free_decoder(f->hevc);
	dav1d_picture_unref(&f->av1);
}
*/
import "C"

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"slices"
	"sync"
	"unsafe"

	"vigie/matcher/face/rows"
)

// Decode returns the primary picture in stored position as a rows.Canvas gives it, with transparent pixels over white.
// The caller bounds the memory by ReadHeader.
func Decode(ctx context.Context, file []byte) (*image.YCbCr, error) {
	h, err := ReadHeader(file)
	if err != nil {
		return nil, err
	}
	// The canvas is made when the codec has given back what the first tile took.
	canvas := sync.OnceValue(func() *rows.Canvas { return rows.NewCanvas(h.Size.X, h.Size.Y) })
	for n := range h.colour.tiles {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		if err := h.drawTile(canvas, n); err != nil {
			return nil, err
		}
	}
	return canvas().Finish(), nil
}

func (h *Header) drawTile(canvas func() *rows.Canvas, n int) error {
	var colour, alpha C.frame
	defer C.release_frame(&colour)
	defer C.release_frame(&alpha)
	err := h.colour.decodeTile(n, &colour)
	if err == nil && h.alpha.tiles != nil {
		err = h.alpha.decodeTile(n, &alpha)
	}
	if err != nil {
		return err
	}
	toRGB, err := chooseMatrix(int(colour.matrix), colour.planes[1] == nil)
	if err != nil {
		return err
	}
	size := h.colour.tileSize
	corner := image.Pt(n%h.colour.columns*size.X, n/h.colour.columns*size.Y).Sub(h.corner)
	row, opacity := make([]byte, 3*size.X), slices.Repeat([]float32{1}, size.X)
	levels := [3][]float32{make([]float32, size.X), make([]float32, size.X), make([]float32, size.X)}
	for y := range size.Y {
		for plane, out := range levels {
			readLevels(out, &colour, plane, y)
		}
		readLevels(opacity, &alpha, 0, y)
		for x, a := range opacity {
			for channel, m := range &toRGB {
				v := min(max(m[0]*levels[0][x]+m[1]*levels[1][x]+m[2]*levels[2][x], 0), 1)
				row[3*x+channel] = uint8(255.5 - 255*(1-v)*min(max(a, 0), 1))
			}
		}
		canvas().Put(corner.X, corner.Y+y, 1, row)
	}
	return nil
}

// chooseMatrix returns the weights of the three planes in red, green and blue, for a code of ITU-T H.273, table 4.
func chooseMatrix(code int, grey bool) ([3][3]float32, error) {
	r, b := float32(0.299), float32(0.114) // BT.601 also serves where a file names no matrix.
	switch {
	case grey || code == 2 || code == 5 || code == 6:
	case code == 0:
		return [3][3]float32{{0, 0, 1}, {1, 0, 0}, {0, 1, 0}}, nil
	case code == 8:
		return [3][3]float32{{1, -1, 1}, {1, 1, 0}, {1, -1, -1}}, nil
	case code == 1 || code == 7:
		r, b = 0.2126, 0.0722
	case code == 9 || code == 10:
		r, b = 0.2627, 0.0593
	case code != 4 && code != 12:
		return [3][3]float32{}, errRare
	}
	return [3][3]float32{{1, 0, 2 - 2*r}, {1, -2 * b * (1 - b) / (1 - r - b), -2 * r * (1 - r) / (1 - r - b)}, {1, 2 - 2*b, 0}}, nil
}

// readLevels fills out with row y of a plane, if the frame has that plane: luma from 0 to 1, chroma from -0.5 to 0.5.
func readLevels(out []float32, f *C.frame, plane, y int) {
	if f.planes[plane] == nil {
		return
	}
	bits, stride, shift := int(f.bits[plane]), int(f.strides[plane]), 0
	if plane > 0 {
		shift, y = int(f.shift_x), y>>f.shift_y
	}
	zero, span := 0, 1<<bits-1
	if f.full_range == 0 {
		zero, span = 16<<(bits-8), 219<<(bits-8)
	}
	if plane > 0 && f.matrix != 0 {
		if zero = 1 << (bits - 1); f.full_range == 0 {
			span = 224 << (bits - 8)
		}
	}
	samples, scale := unsafe.Slice((*byte)(f.planes[plane]), stride*(y+1))[stride*y:], 1/float32(span)
	for x := range out {
		v := int(samples[x>>shift])
		if bits > 8 {
			v = int(binary.NativeEndian.Uint16(samples[2*(x>>shift):]))
		}
		out[x] = float32(v-zero) * scale
	}
}

// decodeTile decodes the layer's n-th tile into f, which the caller releases also after an error.
func (l *layer) decodeTile(n int, f *C.frame) error {
	tile, decoded := l.tiles[n], C.int(0)
	coded := bytes.Join(tile.extents, nil)
	if tile.kind == "av01" {
		const padding = 64 // Encoders round a frame's sides up.
		decoded = C.decode_av1(unsafe.Pointer(&coded[0]), C.size_t(len(coded)), C.uint((l.tileSize.X+padding)*(l.tileSize.Y+padding)), f)
	} else if units := joinHEVCUnits(tile.findProperty("hvcC"), coded); units != nil {
		decoded = C.decode_hevc(unsafe.Pointer(&units[0]), C.int(len(units)), f)
	}
	if decoded == 0 || int(f.width) < l.tileSize.X || int(f.height) < l.tileSize.Y || f.bits[0] < 8 || f.bits[0] > 16 {
		return fmt.Errorf("%w: a tile is damaged, or is not what its header says", rows.ErrCorrupt)
	}
	// The container's word on matrix and range, for the tile or for the whole grid, overrides the codec's.
	for _, p := range slices.Concat(l.owner.properties, tile.properties) {
		if c := p.content; p.kind == "colr" && len(c) >= 11 && string(c[:4]) == "nclx" {
			f.matrix, f.full_range = C.int(binary.BigEndian.Uint16(c[8:])), C.int(c[10]>>7)
		}
	}
	return nil
}

// joinHEVCUnits returns the units of a tile's configuration (ISO/IEC 14496-15, 8.3.3.1) and of its data, each behind a
// start code. It returns nil if a unit is cut.
func joinHEVCUnits(config, coded []byte) (units []byte) {
	appendUnit := func(f *fields, lengthSize int) {
		length := int(min(f.readNumber(lengthSize), uint64(len(f.rest)+1)))
		units = append(append(units, 0, 0, 1), f.readBytes(length)...)
	}
	head, data := &fields{rest: config}, &fields{rest: coded}
	lengthSize := 1 + int(head.readBytes(22)[21]&3)
	for range head.readNumber(1) {
		for n := head.readNumber(3) & 0xffff; n > 0 && !head.short; n-- {
			appendUnit(head, 2)
		}
	}
	for len(data.rest) > 0 {
		appendUnit(data, lengthSize)
	}
	if head.short || data.short {
		return nil
	}
	return units
}
