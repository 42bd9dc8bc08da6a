package audit

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestDiskFull fills a small file system: Append must say so, keep what it
// acknowledged, and go on once there is room.
func TestDiskFull(t *testing.T) {
	mnt := testkit.NewDisk(t, "128k", 0)
	dir, key := filepath.Join(mnt, "audit"), newKey(t)
	ballast := filepath.Join(mnt, "ballast")
	l := open(t, dir, key, 0)
	testkit.Must(t, os.WriteFile(ballast, make([]byte, 64<<10), 0o600))
	acked := uint64(0)
	for {
		seq, err := l.Append(context.Background(), event(1))
		if err != nil {
			if !errors.Is(err, watchlist.ErrDiskFull) {
				t.Fatalf("error = %v, want ErrDiskFull", err)
			}
			break
		}
		acked = seq
	}
	testkit.Must(t, os.Remove(ballast))
	seq, err := l.Append(context.Background(), event(2))
	if err != nil || seq != acked+1 {
		t.Fatalf("after space returned: %d, %v; want %d", seq, err, acked+1)
	}
	testkit.Must(t, l.Close())
	if rep, err := Verify(dir, key); err != nil || rep.Events != seq {
		t.Errorf("report %+v, %v", rep, err)
	}
}
