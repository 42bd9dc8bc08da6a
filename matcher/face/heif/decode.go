//go:build cgo && !nodlib

package heif

/*
#cgo pkg-config: libheif
#include <libheif/heif.h>

// decode_tile decodes a file of one picture to planes of red, green and blue, which is libheif's own form and costs no copy.
static struct heif_error decode_tile(const void *bytes, size_t size, struct heif_image **image) {
	struct heif_context *context = heif_context_alloc();
	struct heif_image_handle *handle = NULL;
	struct heif_error err = heif_context_read_from_memory_without_copy(context, bytes, size, NULL);
	if (!err.code) err = heif_context_get_primary_image_handle(context, &handle);
	if (!err.code) err = heif_decode_image(handle, image, heif_colorspace_RGB, heif_chroma_444, NULL);
	if (handle) heif_image_handle_release(handle);
	heif_context_free(context);
	err.message = NULL; // It lived in the context.
	return err;
}
*/
import "C"

import (
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"sync"
	"unsafe"

	"vigie/matcher/face/rows"
)

// startLibrary keeps libheif's codecs set up for good. Otherwise each context sets them up and takes them down, which
// is not safe while another thread decodes.
var startLibrary = sync.OnceFunc(func() { C.heif_init(nil) })

// Decode returns the primary picture in stored position as a rows.Canvas gives it, with transparent pixels over white.
// The caller bounds the memory by ReadHeader.
func Decode(ctx context.Context, file []byte) (*image.YCbCr, error) {
	h, err := ReadHeader(file)
	if err != nil {
		return nil, err
	}
	startLibrary()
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
	colour, err := h.colour.decodeTile(n)
	if err != nil {
		return err
	}
	defer C.heif_image_release(colour.image)
	var alpha decodedTile
	if h.alpha.tiles != nil {
		if alpha, err = h.alpha.decodeTile(n); err != nil {
			return err
		}
		defer C.heif_image_release(alpha.image)
	}
	size := h.colour.tileSize
	corner := image.Pt(n%h.colour.columns*size.X, n/h.colour.columns*size.Y).Sub(h.corner)
	row, opacity := make([]byte, 3*size.X), make([]byte, 3*size.X)
	for y := range size.Y {
		colour.copyRow(row, y)
		if alpha.image != nil {
			alpha.copyRow(opacity, y)
			for i, a := range opacity {
				row[i] = 255 - uint8(int(255-row[i])*int(a)/255)
			}
		}
		canvas().Put(corner.X, corner.Y+y, 1, row)
	}
	return nil
}

// decodedTile is a tile in libheif's memory, which the caller releases.
type decodedTile struct {
	image  *C.struct_heif_image
	planes [3]plane
}

// plane is one channel. A sample of more than 8 bits takes two bytes.
type plane struct {
	samples      []byte
	stride, bits int
}

// copyRow fills row with red, green and blue of 8 bits.
func (t *decodedTile) copyRow(row []byte, y int) {
	for channel, p := range t.planes {
		samples := p.samples[y*p.stride:]
		for x := range len(row) / 3 {
			if p.bits == 8 {
				row[3*x+channel] = samples[x]
			} else {
				row[3*x+channel] = uint8(binary.NativeEndian.Uint16(samples[2*x:]) >> (p.bits - 8))
			}
		}
	}
}

func (l *layer) decodeTile(n int) (t decodedTile, err error) {
	file := l.writeTile(n)
	var decoded *C.struct_heif_image
	if err := C.decode_tile(unsafe.Pointer(&file[0]), C.size_t(len(file)), &decoded); err.code == C.heif_error_Unsupported_feature {
		return t, errRare
	} else if err.code != C.heif_error_Ok || decoded == nil {
		return t, fmt.Errorf("%w: libheif's error %d.%d", rows.ErrCorrupt, err.code, err.subcode)
	}
	t.image = decoded
	for i, channel := range []C.enum_heif_channel{C.heif_channel_R, C.heif_channel_G, C.heif_channel_B} {
		var stride C.int
		samples, bits := C.heif_image_get_plane(decoded, channel, &stride), int(C.heif_image_get_bits_per_pixel_range(decoded, channel))
		width, height := int(C.heif_image_get_width(decoded, channel)), int(C.heif_image_get_height(decoded, channel))
		if samples == nil || width < l.tileSize.X || height < l.tileSize.Y || bits < 8 || bits > 16 || int(stride) < (bits+7)/8*width {
			C.heif_image_release(decoded)
			return decodedTile{}, fmt.Errorf("%w: a tile is not what its header says", rows.ErrCorrupt)
		}
		t.planes[i] = plane{unsafe.Slice((*byte)(samples), int(stride)*height), int(stride), bits}
	}
	return t, nil
}
