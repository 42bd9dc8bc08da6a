//go:build cgo && !nodlib

package rows

/*
#cgo CFLAGS: -O2 -Wall
#cgo LDFLAGS: -ljpeg
#include "jpeg.h"
*/
import "C"

import (
	"context"
	"fmt"
	"image"
	"runtime"
)

// DecodeJPEG returns a grey or colour JPEG of the given size at half of it, or above 52 megapixels at a quarter. It is for
// files of several scans, of which it keeps a third or an eighth of what libjpeg would.
func DecodeJPEG(ctx context.Context, file []byte, size image.Point) (*image.YCbCr, error) {
	if len(file) == 0 {
		return nil, ErrCorrupt
	}
	var pin runtime.Pinner
	pin.Pin(&file[0])
	defer pin.Unpin()
	eighths, scaled := scaleJPEG(size)
	r := C.start_jpeg((*C.uchar)(&file[0]), C.size_t(len(file)), C.uint(size.X), C.uint(size.Y), C.int(eighths))
	if r == nil {
		return nil, fmt.Errorf("%w: the scans of a JPEG", ErrCorrupt)
	}
	defer C.close_jpeg(r)
	canvas, row := NewCanvas(scaled.X, scaled.Y), make([]byte, 3*scaled.X)
	for y := range scaled.Y {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		if C.read_jpeg_row(r, (*C.uchar)(&row[0]), C.size_t(len(row))) == 0 {
			return nil, fmt.Errorf("%w: a row of a JPEG", ErrCorrupt)
		}
		canvas.Put(0, y, 1, row)
	}
	return canvas.Finish(), nil
}
