//go:build nodlib || !cgo

package jp2

import "image"

// Decode fails with ErrAbsent.
func Decode([]byte) (image.Image, error) { return nil, ErrAbsent }

// DecodeHalved fails with ErrAbsent.
func DecodeHalved([]byte, int) (image.Image, error) { return nil, ErrAbsent }
