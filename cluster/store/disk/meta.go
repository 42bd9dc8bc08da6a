package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/hashicorp/raft-wal/metadb"
	bolt "go.etcd.io/bbolt"

	"vigie/cluster/registry"
)

// checkMeta fails with ErrCorrupt for metadata on which raft-wal would panic, or without which it would delete the log's files.
func checkMeta(dir string) error {
	path := filepath.Join(dir, metadb.FileName)
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		if files, _ := filepath.Glob(filepath.Join(dir, "*.wal")); len(files) > 0 {
			return fmt.Errorf("%s is missing: %w", metadb.FileName, ErrCorrupt)
		}
		return nil
	} else if err != nil {
		return err
	}
	if info.Size() == 0 {
		return fmt.Errorf("%s is empty: %w", metadb.FileName, ErrCorrupt)
	}
	if err := registry.Whole(path); errors.Is(err, registry.ErrCut) {
		return fmt.Errorf("%w: %w", ErrCorrupt, err)
	} else if err != nil {
		return err
	}
	db, err := bolt.Open(path, 0, &bolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return err
	}
	defer db.Close()
	return db.View(func(tx *bolt.Tx) error {
		if tx.Bucket([]byte(metadb.MetaBucket)) == nil || tx.Bucket([]byte(metadb.StableBucket)) == nil {
			return fmt.Errorf("%s lacks a bucket: %w", metadb.FileName, ErrCorrupt)
		}
		return nil
	})
}

// isAboutContent reports whether raft-wal has failed on what its files hold, and not on a call to the system. It has no error value for
// most such failures.
func isAboutContent(err error) bool {
	return err != nil && !errors.As(err, new(syscall.Errno)) && !strings.Contains(err.Error(), syscall.ENOSPC.Error())
}
