//go:build nodlib || !cgo

package pdf

import (
	"image"

	"vigie/matcher/face/rows"
)

// ReadHeader fails with rows.ErrAbsent.
func ReadHeader([]byte) (Header, error) { return Header{}, rows.ErrAbsent }

// Decode fails with rows.ErrAbsent.
func Decode([]byte) (*image.YCbCr, error) { return nil, rows.ErrAbsent }
