package testkit

import (
	"iter"
	"os"
)

// Failer is the part of a test that these helpers need. A test, a benchmark and a property's *rapid.T all have it.
type Failer interface {
	Helper()
	Fatal(args ...any)
}

// Must ends the test if err is not nil. A package calls it by a short name:
//
//	var must = testkit.Must
func Must(t Failer, err error) {
	if err != nil {
		t.Helper()
		t.Fatal(err)
	}
}

// ReadFile returns the content of a file, or ends the test.
func ReadFile(t Failer, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(path)
	Must(t, err)
	return content
}

// WriteFile writes a file of mode 0600 and returns its path, or ends the test.
func WriteFile(t Failer, path string, content []byte) string {
	t.Helper()
	Must(t, os.WriteFile(path, content, 0o600))
	return path
}

// Yield iterates over a list as a store does over its records, and never fails.
func Yield[T any](list []T) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for _, item := range list {
			if !yield(item, nil) {
				return
			}
		}
	}
}
