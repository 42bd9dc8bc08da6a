//go:build cgo && !nodlib

package jp2

/*
#cgo pkg-config: libopenjp2
#include <openjpeg.h>
#include <string.h>

// source is a file in memory, which OpenJPEG reads through the three functions below.
typedef struct { const unsigned char *bytes; size_t size, at; } source;

static OPJ_SIZE_T read_source(void *out, OPJ_SIZE_T count, void *data) {
	source *s = data;
	if (s->at >= s->size) return (OPJ_SIZE_T)-1;
	if (count > s->size - s->at) count = s->size - s->at;
	memcpy(out, s->bytes + s->at, count);
	s->at += count;
	return count;
}

static OPJ_BOOL seek_source(OPJ_OFF_T to, void *data) {
	source *s = data;
	if (to < 0 || (size_t)to > s->size) return OPJ_FALSE;
	s->at = (size_t)to;
	return OPJ_TRUE;
}

static OPJ_OFF_T skip_source(OPJ_OFF_T count, void *data) {
	source *s = data;
	return seek_source((OPJ_OFF_T)s->at + count, data) ? count : -1;
}

// decode_image returns NULL if the file is damaged, or has another size than the caller has approved.
static opj_image_t *decode_image(const unsigned char *bytes, size_t size, OPJ_CODEC_FORMAT format, unsigned width, unsigned height,
	unsigned halvings) {
	source s = {bytes, size, 0};
	opj_image_t *image = NULL;
	opj_stream_t *stream = opj_stream_create(1 << 16, OPJ_TRUE);
	opj_codec_t *codec = opj_create_decompress(format);
	OPJ_BOOL ok = stream && codec;
	if (ok) {
		opj_dparameters_t parameters;
		opj_set_default_decoder_parameters(&parameters);
		parameters.cp_reduce = halvings;
		opj_stream_set_user_data(stream, &s, NULL);
		opj_stream_set_user_data_length(stream, size);
		opj_stream_set_read_function(stream, read_source);
		opj_stream_set_seek_function(stream, seek_source);
		opj_stream_set_skip_function(stream, skip_source);
		ok = opj_setup_decoder(codec, &parameters) && opj_read_header(stream, codec, &image) &&
			image->x1 - image->x0 == width && image->y1 - image->y0 == height &&
			opj_decode(codec, stream, image) && opj_end_decompress(codec, stream);
	}
	if (codec) opj_destroy_codec(codec);
	if (stream) opj_stream_destroy(stream);
	if (ok) return image;
	if (image) opj_image_destroy(image);
	return NULL;
}
*/
import "C"

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"unsafe"
)

// Decode returns the picture with 8 bits a sample. Transparency is ignored. The caller bounds the
// memory by the size that ReadHeader gives.
func Decode(file []byte) (image.Image, error) { return DecodeHalved(file, 0) }

// DecodeHalved is Decode with the sides halved so many times, each of which saves three quarters of the memory. It fails
// for a file that has no such resolution; encoders write five by default.
func DecodeHalved(file []byte, halvings int) (image.Image, error) {
	head, err := ReadHeader(file)
	if err != nil {
		return nil, err
	}
	format := C.OPJ_CODEC_FORMAT(C.OPJ_CODEC_J2K)
	if bytes.HasPrefix(file, []byte(fileSignature)) {
		format = C.OPJ_CODEC_JP2
	}
	decoded := C.decode_image((*C.uchar)(&file[0]), C.size_t(len(file)), format, C.uint(head.Width), C.uint(head.Height),
		C.uint(halvings))
	if decoded == nil {
		return nil, ErrCorrupt
	}
	defer C.opj_image_destroy(decoded)
	head.Width, head.Height = (head.Width-1)>>halvings+1, (head.Height-1)>>halvings+1
	if decoded.color_space == C.OPJ_CLRSPC_CMYK || decoded.color_space == C.OPJ_CLRSPC_EYCC || decoded.numcomps == 0 {
		return nil, fmt.Errorf("%w: colour space %d", ErrUnsupported, decoded.color_space)
	}
	components := unsafe.Slice(decoded.comps, decoded.numcomps)
	if len(components) < 3 {
		components = components[:1]
	}
	var planes [][]uint8
	for i := range min(len(components), 3) {
		plane, err := copyPlane(&components[i], head)
		if err != nil {
			return nil, err
		}
		planes = append(planes, plane)
	}
	bounds := image.Rect(0, 0, head.Width, head.Height)
	if len(planes) == 1 {
		return &image.Gray{Pix: planes[0], Stride: head.Width, Rect: bounds}, nil
	}
	// A bare codestream names no colour space, but only chroma is ever stored at a lower resolution.
	if decoded.color_space != C.OPJ_CLRSPC_SYCC && components[1].dx == components[0].dx {
		for i := range planes[0] {
			planes[0][i], planes[1][i], planes[2][i] = color.RGBToYCbCr(planes[0][i], planes[1][i], planes[2][i])
		}
	}
	return &image.YCbCr{
		Y: planes[0], Cb: planes[1], Cr: planes[2], YStride: head.Width, CStride: head.Width,
		SubsampleRatio: image.YCbCrSubsampleRatio444, Rect: bounds,
	}, nil
}

// copyPlane returns one component at the size of the picture, scaled to 8 bits.
func copyPlane(c *C.opj_image_comp_t, head Header) ([]uint8, error) {
	width, height := int(c.w), int(c.h)
	if c.data == nil || width == 0 || height == 0 || c.prec == 0 || c.prec > maxBits {
		return nil, fmt.Errorf("%w: a component is empty", ErrCorrupt)
	}
	samples := unsafe.Slice(c.data, width*height)
	white, offset := 1<<c.prec-1, 0
	if c.sgnd != 0 {
		offset = 1 << (c.prec - 1)
	}
	plane := make([]uint8, head.Width*head.Height)
	for y := range head.Height {
		row := samples[y*height/head.Height*width:]
		for x := range head.Width {
			level := min(max(int(row[x*width/head.Width])+offset, 0), white)
			plane[y*head.Width+x] = uint8((level*255 + white/2) / white)
		}
	}
	return plane, nil
}
