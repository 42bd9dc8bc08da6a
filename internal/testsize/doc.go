// Package testsize lets a test say that it takes long:
//
//	testsize.Mark(t, testsize.Medium)
//
// A test without the mark is small. `go test -short` runs the small tests, and a plain `go test` the medium ones too.
// VIGIE_TEST_SIZE=medium or large runs the tests up to that size, with or without -short.
package testsize
