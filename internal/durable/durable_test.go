package durable_test

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"vigie/internal/durable"
)

// checkOnlyFile fails unless path is the only file in its folder and has the given content and mode.
func checkOnlyFile(t *testing.T, path, content string, mode fs.FileMode) {
	t.Helper()
	files, err := os.ReadDir(filepath.Dir(path))
	if err != nil || len(files) != 1 {
		t.Fatalf("files: %v, %v", files, err)
	}
	info, err := files[0].Info()
	if err != nil || info.Mode() != mode {
		t.Errorf("file: %v, %v; want mode %v", info, err, mode)
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != content {
		t.Errorf("content %q, %v; want %q", got, err, content)
	}
}

func TestWriteReplacesWholeOrNotAtAll(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := errors.Join(durable.WriteFile(path, []byte("first"), 0o600), durable.WriteFile(path, []byte("2nd"), 0o644)); err != nil {
		t.Fatal(err)
	}
	checkOnlyFile(t, path, "2nd", 0o644)

	err := durable.Write(path, 0o600, func(w io.Writer) error {
		_, err := io.WriteString(w, "half")
		return errors.Join(err, io.ErrUnexpectedEOF)
	})
	if !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("a failed write gave %v", err)
	}
	checkOnlyFile(t, path, "2nd", 0o644)
}

func TestMissingFolderIsReported(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "missing")
	for _, err := range []error{durable.SyncDir(dir), durable.WriteFile(filepath.Join(dir, "file"), nil, 0o600)} {
		if !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("got %v", err)
		}
	}
}
