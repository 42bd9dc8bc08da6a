package disk

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"vigie/watchlist"
)

// CheckRoom fails with watchlist.ErrDiskFull if a node would count the disk of its data folder dir as full.
func CheckRoom(dir string) error {
	size, free, err := space(dir)
	if err != nil {
		return nil // The writes themselves will tell.
	}
	var limits Limits
	limits.fill(size)
	if free < limits.Low {
		return fmt.Errorf("%w: %s has %d MiB free, and needs %d", watchlist.ErrDiskFull, dir, free>>20, (limits.Low+1<<20-1)>>20)
	}
	return nil
}

// MakeRoom is CheckRoom for a stopped node, whose reserve file it gives up if that is needed. The node makes the reserve
// again once there is room.
func MakeRoom(dir string) error {
	if CheckRoom(dir) == nil {
		return nil
	}
	if err := os.Remove(filepath.Join(dir, reserveFile)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("release the disk's reserve: %w", err)
	}
	return CheckRoom(dir)
}

// MarkFull adds watchlist.ErrDiskFull to errors that mean it.
func MarkFull(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return errors.Join(watchlist.ErrDiskFull, err)
	}
	return err
}
