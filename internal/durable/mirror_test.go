package durable

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestEachCopyMendsTheOther(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	read := func() error {
		_, err := ReadMirrored(path, func(b []byte) error {
			if string(b) != "sound" {
				return errors.New("damaged")
			}
			return nil
		})
		return err
	}
	spoil := func(path string) error { return os.Truncate(path, 1) }
	if err := errors.Join(WriteFile(path, []byte("sound"), 0o600), read()); err != nil {
		t.Fatal(err)
	}
	for _, harm := range []func(string) error{spoil, os.Remove} {
		for _, victim := range []string{path, path + MirrorSuffix, path} {
			if err := errors.Join(harm(victim), read()); err != nil {
				t.Fatalf("%s: %v", victim, err)
			}
		}
	}
	if err := errors.Join(os.Remove(path), spoil(path+MirrorSuffix), read()); err == nil || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("with both copies damaged: %v", err)
	}
}
