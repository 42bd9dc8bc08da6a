package backup

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"vigie/internal/testkit"
)

// A pipe that nobody writes to hangs like a dead network disk.
func TestFolderThatHangsIsGivenUp(t *testing.T) {
	d, err := ParseDestination(t.TempDir(), "")
	testkit.Must(t, err)
	d.Timeout = 10 * time.Millisecond
	pipe := filepath.Join(d.Path, "b.vigie")
	testkit.Must(t, syscall.Mkfifo(pipe, 0o600))
	if _, err := io.ReadAll(d.Open(t.Context(), "b.vigie")); !errors.Is(err, ErrStalled) {
		t.Errorf("got %v", err)
	}
	testkit.Must(t, os.WriteFile(pipe, nil, 0o600)) // This ends the call that hangs.
}

func TestSlowReaderIsNoFaultOfTheDestination(t *testing.T) {
	d, err := ParseDestination(t.TempDir(), "")
	testkit.Must(t, err)
	testkit.WriteFile(t, filepath.Join(d.Path, "b.vigie"), []byte("whole"))
	synctest.Test(t, func(t *testing.T) {
		content := d.Open(t.Context(), "b.vigie")
		time.Sleep(10 * d.Timeout)
		if got, err := io.ReadAll(content); err != nil || string(got) != "whole" {
			t.Errorf("%q, %v", got, err)
		}
	})
}
