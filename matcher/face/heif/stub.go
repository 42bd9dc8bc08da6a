//go:build nodlib || !cgo

package heif

import (
	"context"
	"image"

	"vigie/matcher/face/rows"
)

// Decode fails with rows.ErrAbsent.
func Decode(context.Context, []byte) (*image.YCbCr, error) { return nil, rows.ErrAbsent }
