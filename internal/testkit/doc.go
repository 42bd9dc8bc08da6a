// Package testkit has what tests in many packages need. A test says that it takes long:
//
//	testkit.MarkSize(t, testkit.Medium)
//
// A test without the mark is small. `go test -short` runs the small tests, and a plain `go test` the medium ones too.
// VIGIE_TEST_SIZE=medium or large runs the tests up to that size, with or without -short.
//
// The code in racetest.go keeps slow tests out of the quick run under the race detector. Call SkipInShortRace first in such a test.
//
// The code in data.go finds the test data that are not part of the repository. A test calls FindData("faces") and skips if that folder is
// missing.
//
// The code in disk_linux.go gives a test a small file system of its own, and takes it away again. It needs Linux and root.
//
// The code in must.go ends a test at an error that it does not expect, and reads and writes its files.
package testkit
