package wrap_test

import (
	"errors"
	"io"
	"testing"

	"vigie/internal/wrap"
)

func TestWrapKeepsTheChainAndLetsSuccessPass(t *testing.T) {
	if wrap.Error(nil, "read") != nil || wrap.Errorf(nil, "read %d", 1) != nil {
		t.Error("success became an error")
	}
	if err := wrap.Errorf(io.EOF, "read %s", "100%"); !errors.Is(err, io.EOF) || err.Error() != "read 100%: EOF" {
		t.Errorf("the error is %v", err)
	}
}
