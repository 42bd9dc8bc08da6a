package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// ErrInUse means that another process runs on the data folder.
var ErrInUse = errors.New("the data folder is in use by another process")

// Lock takes the data folder for this process. The kernel releases the lock when the process ends, however it ends.
func Lock(dir Layout) (release func() error, err error) { return lock(dir, os.O_CREATE|os.O_RDWR) }

// Hold is Lock without writing to the folder. If the folder has no lock file, nothing is locked.
func Hold(dir Layout) (release func() error, err error) {
	release, err = lock(dir, os.O_RDONLY)
	if errors.Is(err, fs.ErrNotExist) {
		return func() error { return nil }, nil
	}
	return release, err
}

func lock(dir Layout, flag int) (release func() error, err error) {
	f, err := os.OpenFile(dir.LockFile(), flag, 0o600)
	if err != nil {
		return nil, fmt.Errorf("opening the lock of the data folder: %w", err)
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		if errors.Is(err, syscall.EWOULDBLOCK) {
			err = ErrInUse
		}
		return nil, errors.Join(fmt.Errorf("locking %s: %w", dir, err), f.Close())
	}
	return f.Close, nil
}
