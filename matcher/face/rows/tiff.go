package rows

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"image"

	"vigie/matcher/face/internal/decoder"
)

// MeasureTIFF returns the size of a TIFF's picture, and the memory that decoding takes beside its Canvas. It refuses a
// file of several pages.
func MeasureTIFF(file []byte) (size image.Point, memory int64, err error) {
	request, number := decoder.Request{Task: decoder.MeasureTIFF, RowBytes: 3 * 8, Rows: 1}, binary.NativeEndian.Uint64
	err = decoder.Run(context.Background(), request, file, func(_ int, row []byte) {
		size, memory = image.Pt(int(number(row)), int(number(row[8:]))), int64(number(row[16:]))
	})
	return size, memory, explainTIFF(err)
}

// DecodeStretchedTIFF returns a TIFF in stored position as a Canvas gives it, with transparent pixels over white. It repeats rows or
// columns until the picture has at least a size. The caller bounds the memory by MeasureTIFF.
func DecodeStretchedTIFF(ctx context.Context, file []byte, least image.Point) (*image.YCbCr, error) {
	stored, _, err := MeasureTIFF(file)
	if err != nil {
		return nil, err
	}
	size := image.Pt(max(stored.X, least.X), max(stored.Y, least.Y))
	canvas, widened := NewCanvas(size.X, size.Y), make([]byte, 3*size.X)
	putRow := func(y int, rgb []byte) {
		if size.X > stored.X {
			for x := range size.X {
				copy(widened[3*x:3*x+3], rgb[3*(x*stored.X/size.X):])
			}
			rgb = widened
		}
		for row := y * size.Y / stored.Y; row < (y+1)*size.Y/stored.Y; row++ {
			canvas.Put(0, row, 1, rgb)
		}
	}
	request := decoder.Request{Task: decoder.DecodeTIFF, RowBytes: 3 * int64(stored.X), Rows: int64(stored.Y)}
	if err := decoder.Run(ctx, request, file, putRow); err != nil {
		return nil, explainTIFF(err)
	}
	return canvas.Finish(), nil
}

func explainTIFF(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, decoder.ErrSeveralPages):
		return UnsupportedError("The TIFF has several pages: send the page with the photo alone.")
	case errors.Is(err, decoder.ErrRare):
		return UnsupportedError("The TIFF has a rare kind of colours or compression: send it as a JPEG.")
	case errors.Is(err, decoder.ErrMissing):
		return fmt.Errorf("%w: %w", ErrAbsent, err)
	}
	return fmt.Errorf("%w: %w", ErrCorrupt, err)
}
