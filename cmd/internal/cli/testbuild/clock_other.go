//go:build !(linux && cgo && shiftclock)

package main

import "errors"

func shiftClock(int64) error {
	return errors.New("that needs Linux and cgo: build with 'make bin/vigie-test'")
}
