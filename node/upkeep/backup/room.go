package backup

import (
	"context"
	"fmt"
	"slices"
	"syscall"
)

// isOneDisk reports whether two folders are known to lie on the same file system.
func isOneDisk(a, b string) bool {
	var statA, statB syscall.Stat_t
	return syscall.Stat(a, &statA) == nil && syscall.Stat(b, &statB) == nil && statA.Dev == statB.Dev
}

// measureRoom returns how many bytes backups may still take in dir. On the disk of the node's data they leave a gibibyte, or a quarter
// of a small disk, because a node that cannot write its audit log answers no search.
func measureRoom(dir, dataDir string) (int64, error) {
	var st syscall.Statfs_t
	if err := syscall.Statfs(dir, &st); err != nil {
		return 0, fmt.Errorf("free space of %s: %w", dir, err)
	}
	free, size := int64(st.Bavail)*int64(st.Bsize), int64(st.Blocks)*int64(st.Bsize)
	if isOneDisk(dir, dataDir) {
		free -= min(1<<30, size/4)
	}
	return free, nil
}

// checkRoom returns an error for which IsNoRoom holds unless dir can take more than need bytes.
func checkRoom(dir, dataDir string, need int64) error {
	room, err := measureRoom(dir, dataDir)
	if err == nil && room <= need {
		return fmt.Errorf("%s: %w", dir, syscall.ENOSPC)
	}
	return err
}

// makeRoom deletes the oldest of a node's backups until need bytes are free. The newest stays, and all do if that would not be enough.
func (s *Service) makeRoom(ctx context.Context, files []File, need int64) error {
	room, err := measureRoom(s.Folder, s.cfg.Dir)
	if err != nil {
		return err
	}
	now, whole := s.cfg.Node.Now(), listWhole(files)
	var oldest []File
	for i := len(whole) - 1; i > 0 && room <= need; i-- {
		oldest, room = append(oldest, whole[i]), room+whole[i].Bytes
	}
	if room <= need {
		oldest = nil
	}
	deleted, err := deleteOld(ctx, folderStore(s.Folder), files, now, func(f File) bool { return slices.Contains(oldest, f) })
	if len(oldest) > 0 {
		s.cfg.Logger.Warn("the disk is full, so the oldest backups went before their time", "deleted", deleted)
	}
	return err
}
