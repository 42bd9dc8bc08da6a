//go:build cgo && !nodlib

package onnx

import "runtime"

// flushDenormals holds the bits of MXCSR that make denormal operands (DAZ) and results (FTZ) zero.
const flushDenormals = 1<<6 | 1<<15

func readMXCSR() uint32
func writeMXCSR(v uint32)

// withoutDenormals runs f with denormal numbers taken as zero. Intel processors need over a hundred cycles for each.
//
// The runtime's own option sets this mode once in a process, on whichever thread opens the first session, and leaves it
// set. Goroutines change threads, so the mode is set around each call here, and no other code ever computes in it.
func withoutDenormals(f func() error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	before := readMXCSR()
	defer writeMXCSR(before)
	writeMXCSR(before | flushDenormals)
	return f()
}
