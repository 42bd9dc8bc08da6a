package backup

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"vigie/internal/durable"
	"vigie/internal/wait"
)

// syncEvery is how many bytes are copied between two syncs, so that a slow disk is seen to make progress.
const syncEvery = 16 << 20

// folderStore is a folder of this machine. It is never created, because a missing folder may be a disk that is not mounted.
type folderStore string

func (dir folderStore) join(name string) string { return filepath.Join(string(dir), name) }

func (dir folderStore) list(context.Context) (map[string]int64, error) {
	entries, err := os.ReadDir(string(dir))
	sizes := map[string]int64{}
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil { // Otherwise the file has just been deleted.
			sizes[entry.Name()] = info.Size()
		}
	}
	return sizes, err
}

func (dir folderStore) put(ctx context.Context, name string, r io.Reader, _ int64) error {
	f, err := os.OpenFile(dir.join(name+partialSuffix), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	for err == nil {
		if _, err = io.CopyN(f, r, syncEvery); err == nil {
			err = errors.Join(f.Sync(), ctx.Err())
		}
	}
	err = wait.Ignore(err, io.EOF)
	if err := durable.Commit(f, dir.join(name), err); err != nil {
		return err
	}
	return durable.SyncDir(string(dir))
}

func (dir folderStore) get(_ context.Context, name string, w io.Writer) error {
	f, err := os.Open(dir.join(name))
	if err != nil {
		return err
	}
	_, err = io.Copy(w, f)
	return errors.Join(err, f.Close())
}

func (dir folderStore) remove(_ context.Context, name string) error { return os.Remove(dir.join(name)) }
