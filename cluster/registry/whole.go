package registry

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// ErrCut: a database file has lost its end, or its beginning, or has damaged pages.
var ErrCut = errors.New("a part of the file is gone or damaged")

// Whole refuses, with ErrCut, a bbolt file that has lost its end or both its head pages, or whose pages make no tree. bbolt
// reads from mapped memory, and what lies behind the end of a file there ends the process. A
// file that does not exist yet is whole.
func Whole(path string) error {
	st, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && st.Size() == 0 {
		return nil
	}
	if err != nil {
		return fmt.Errorf("looking at a database: %w", err)
	}
	name := filepath.Base(path)
	if st.Size() < 2*int64(os.Getpagesize()) {
		return fmt.Errorf("%s has %d bytes: %w", name, st.Size(), ErrCut)
	}
	// Opened for reading, it looks at no more than the heads.
	db, err := bolt.Open(path, 0, &bolt.Options{ReadOnly: true, Timeout: lockWait, NoStatistics: true})
	if errors.Is(err, bolterrors.ErrInvalid) || errors.Is(err, bolterrors.ErrChecksum) || errors.Is(err, bolterrors.ErrVersionMismatch) {
		return fmt.Errorf("open %s: %w: %w", name, ErrCut, err)
	}
	if err != nil {
		return fmt.Errorf("open %s: %w", name, err)
	}
	_, _, err = WalkPages(path) // The open file keeps writers out meanwhile.
	if errors.Is(err, ErrPages) || errors.Is(err, syscall.EIO) {
		err = fmt.Errorf("%w: %w", ErrCut, err)
	}
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("open %s: %w", name, err)
	}
	return nil
}
