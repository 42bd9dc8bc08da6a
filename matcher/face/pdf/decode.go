//go:build cgo && !nodlib

package pdf

/*
#cgo pkg-config: poppler
#cgo CXXFLAGS: -std=c++17 -O2 -Wall
#include <stdlib.h>
#include "page.h"
*/
import "C"

import (
	"bytes"
	"fmt"
	"image"
	"unsafe"

	"vigie/matcher/face/rows"
)

// ReadHeader finds the one page that has pictures, without decoding them. It refuses a file that needs a password.
func ReadHeader(file []byte) (Header, error) {
	scan, err := findScan(file)
	if err != nil {
		return Header{}, err
	}
	size := image.Pt(int(scan.width), int(scan.height))
	drawing := C.PDF_PIXEL_BYTES * int64(size.X*size.Y)
	return Header{
		Size: size, Pixels: int(min(scan.pixels, 1<<50)), Memory: int64(min(scan.memory, 1<<50)) + drawing,
		JPEG: C.GoBytes(unsafe.Pointer(&scan.jpeg[0]), scan.jpeg_size),
	}, nil
}

// Decode draws the page, turned as the file says. The caller bounds the memory by ReadHeader.
func Decode(file []byte) (*image.YCbCr, error) {
	scan, err := findScan(file)
	if err != nil {
		return nil, err
	}
	var drawn *C.uchar
	if err := explainOutcome(C.draw_scan((*C.char)(unsafe.Pointer(&file[0])), C.size_t(len(file)), scan, &drawn)); err != nil {
		return nil, err
	}
	defer C.free(unsafe.Pointer(drawn))
	width, height := int(scan.width), int(scan.height)
	canvas, rgb := rows.NewCanvas(width, height), unsafe.Slice((*byte)(drawn), 3*width*height)
	for y := range height {
		canvas.Put(0, y, 1, rgb[3*width*y:][:3*width])
	}
	return canvas.Finish(), nil
}

func findScan(file []byte) (*C.pdf_scan, error) {
	// poppler would mend a file that was cut off, and draw what is left of it.
	const tail = 4096
	if whole := bytes.TrimRight(file, "\x00"); !bytes.Contains(whole[max(0, len(whole)-tail):], []byte("%%EOF")) {
		return nil, fmt.Errorf("%w: the PDF has no end", rows.ErrCorrupt)
	}
	scan := new(C.pdf_scan)
	return scan, explainOutcome(C.find_scan((*C.char)(unsafe.Pointer(&file[0])), C.size_t(len(file)), scan))
}

func explainOutcome(outcome C.int) error {
	switch outcome {
	case C.PDF_OK:
		return nil
	case C.PDF_PASSWORD:
		return rows.UnsupportedError("The PDF needs a password: send it without one.")
	case C.PDF_NO_PICTURE:
		return rows.UnsupportedError("The PDF holds no picture: send a scanned page or a photo.")
	case C.PDF_SEVERAL_PAGES:
		return rows.UnsupportedError("Several pages of the PDF hold pictures: send the page with the photo alone.")
	case C.PDF_TOO_COMPLEX:
		return rows.UnsupportedError(fmt.Sprintf(
			"The PDF has more than %d pages, or far more drawing than a scan: send the page with the photo alone.", C.PDF_MAX_PAGES))
	}
	return fmt.Errorf("%w: poppler can't read the PDF", rows.ErrCorrupt)
}
