package cli

import (
	"os"
	"path/filepath"
	"syscall"
)

// restoreOwner gives a file that root has replaced back to the user who had it before. It does so only in that user's own
// folder, since anybody can plant a file in a shared one.
func restoreOwner(path string, before os.FileInfo) error {
	was, ok := before.Sys().(*syscall.Stat_t)
	if !ok || os.Geteuid() != 0 {
		return nil
	}
	var folder syscall.Stat_t
	if err := syscall.Stat(filepath.Dir(path), &folder); err != nil || folder.Uid != was.Uid {
		return err
	}
	return os.Lchown(path, int(was.Uid), int(was.Gid))
}
