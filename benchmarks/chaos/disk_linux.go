package chaos

import (
	"errors"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"vigie/matcher/eval"
)

// smallDisk is a file system of its own for a node.
type smallDisk struct {
	path string
	// image is the file that holds an ext4, "" for a tmpfs, which keeps nothing over a
	// power cut.
	image string
}

// newDisk mounts an ext4 on path, or a tmpfs when that can't be made here; why says
// the reason for the second.
func newDisk(path string) (d *smallDisk, why string, err error) {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, "", fmt.Errorf("making a folder: %w", err)
	}
	d = &smallDisk{path: path, image: path + ".img"}
	err = os.WriteFile(d.image, nil, 0o600)
	if err == nil {
		err = os.Truncate(d.image, diskSize)
	}
	if err == nil {
		err = eval.RunTool("mkfs.ext4", "-q", "-m", "0", "-E", "root_owner=0:0", d.image)
	}
	if err == nil {
		err = d.mount()
	}
	if err == nil {
		err = os.Chmod(path, 0o700) // of the new root, which others could enter
	}
	if err == nil {
		return d, "", nil
	}
	why = err.Error()
	if err := errors.Join(os.Remove(d.image), unix.Mount("tmpfs", path, "tmpfs", 0, fmt.Sprintf("size=%d", diskSize))); err != nil {
		return nil, "", fmt.Errorf("%w: mounting a small file system: %w", ErrRights, err)
	}
	return &smallDisk{path: path}, why, nil
}

func (d *smallDisk) mount() error {
	return eval.RunTool("mount", "-t", "ext4", "-o", "loop", d.image, d.path)
}

// release unmounts the disk, also while something still uses it.
func (d *smallDisk) release() error {
	if err := unix.Unmount(d.path, unix.MNT_DETACH); err != nil {
		return fmt.Errorf("unmounting a disk: %w", err)
	}
	return nil
}

// The request to shut an ext4 down, and not to write its journal before
// (linux/ext4.h: EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH).
const (
	ioctlShutdown = 0x8004587d
	noLogFlush    = 2
)

// cut ends all writes at once, as a power cut does: what was not synced is lost.
func (d *smallDisk) cut() error {
	f, err := os.Open(d.path)
	if err != nil {
		return fmt.Errorf("cutting the power: %w", err)
	}
	if err = unix.IoctlSetPointerInt(int(f.Fd()), ioctlShutdown, noLogFlush); err != nil {
		err = fmt.Errorf("cutting the power: %w", err)
	}
	return errors.Join(err, f.Close())
}

// back mounts the disk again, once no process uses it any more.
func (d *smallDisk) back() error {
	err := unix.Unmount(d.path, 0)
	for n := 0; n < 100 && errors.Is(err, unix.EBUSY); n++ {
		time.Sleep(20 * time.Millisecond)
		err = unix.Unmount(d.path, 0)
	}
	if err != nil {
		return fmt.Errorf("unmounting a disk: %w", err)
	}
	return d.mount()
}
