//go:build nodlib || !cgo

package rows

import (
	"context"
	"image"
)

// Available reports whether this build has the decoders.
const Available = false

// DecodePNG fails with ErrAbsent.
func DecodePNG(context.Context, []byte, image.Point) (*image.YCbCr, error) { return nil, ErrAbsent }

// DecodeJPEG fails with ErrAbsent.
func DecodeJPEG(context.Context, []byte, image.Point) (*image.YCbCr, error) { return nil, ErrAbsent }
