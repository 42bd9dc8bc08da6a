package durable

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/internal/wrap"
)

// WriteFile is Write for content that is already in memory.
func WriteFile(path string, data []byte, mode fs.FileMode) error {
	return Write(path, mode, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Write replaces the file at path with what write produces, and syncs its folder. The content goes
// to a private temporary file named ".NAME.DIGITS" in that folder first, which a crash may leave behind.
func Write(path string, mode fs.FileMode, write func(io.Writer) error) error {
	dir := filepath.Dir(path)
	tmp, err := os.CreateTemp(dir, "."+filepath.Base(path)+".*")
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	if err = write(tmp); err == nil {
		err = tmp.Chmod(mode)
	}
	if err = Commit(tmp, path, err); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return SyncDir(dir)
}

// Commit syncs and closes the temporary file tmp and renames it to path; the caller then syncs the
// folder. If writeErr, the result of filling tmp, is not nil or a step fails, Commit removes tmp instead.
func Commit(tmp *os.File, path string, writeErr error) error {
	err := writeErr
	if err == nil {
		err = tmp.Sync()
	}
	if err = errors.Join(err, tmp.Close()); err == nil {
		err = os.Rename(tmp.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(tmp.Name()))
	}
	return nil
}

// SyncDir makes the names in the folder dir durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err == nil {
		err = errors.Join(d.Sync(), d.Close())
	}
	return wrap.Error(err, "sync a folder")
}
