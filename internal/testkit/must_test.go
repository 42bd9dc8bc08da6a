package testkit

import (
	"io"
	"testing"
)

type recordedFailures []any

func (*recordedFailures) Helper()             {}
func (r *recordedFailures) Fatal(args ...any) { *r = append(*r, args...) }

// Most checks of errors in all tests rest on this one.
func TestMustFailsOnAnErrorAlone(t *testing.T) {
	var failures recordedFailures
	Must(&failures, nil)
	Must(&failures, io.EOF)
	if len(failures) != 1 || failures[0] != io.EOF {
		t.Errorf("the test was ended with %v", failures)
	}
}
