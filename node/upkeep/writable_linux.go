package upkeep

import (
	"errors"
	"fmt"
	"io/fs"

	"golang.org/x/sys/unix"

	"vigie/internal/hint"
)

// CheckWritable returns an error with a hint if this process can't write into dir. A missing folder is no error here.
func CheckWritable(dir string) error {
	err := unix.Access(dir, unix.W_OK)
	switch {
	case err == nil, errors.Is(err, fs.ErrNotExist):
		return nil
	case errors.Is(err, unix.EROFS):
		return hint.Wrap(fmt.Errorf("%s can't be written to: %w", dir, err),
			"As a service the node may write into /var/lib/vigie alone. For another folder: systemctl edit vigie, below [Service] "+
				"the line ReadWritePaths=%s, then systemctl restart vigie. Otherwise the disk is mounted read-only: dmesg says why.", dir)
	}
	return hint.Wrap(fmt.Errorf("%s can't be written to: %w", dir, err),
		"It has to belong to the user that runs the node: chown -R vigie: %s", dir)
}
