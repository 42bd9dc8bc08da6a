package testkit

import (
	"os"
	"testing"
)

// Size says how long a test takes.
type Size string

const (
	// Medium tests take seconds. CI runs them, and `make test` does not.
	Medium Size = "medium"
	// Large tests take about a minute of CPU or more. They run before a release.
	Large Size = "large"
)

// RunsSize reports whether this run takes tests of a size. A test may choose its number of rounds by it.
func RunsSize(size Size) bool {
	switch Size(os.Getenv("VIGIE_TEST_SIZE")) {
	case Large:
		return true
	case Medium:
		return size == Medium
	}
	return size == Medium && !testing.Short()
}

// MarkSize skips the test unless this run takes its size.
func MarkSize(t testing.TB, size Size) {
	t.Helper()
	if !RunsSize(size) {
		t.Skipf("%s test: make test SIZE=%[1]s runs it", size)
	}
}
