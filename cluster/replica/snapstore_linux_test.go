package replica

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestSnapshotGivesRoomBack: a snapshot that does not fit leaves the disk as it was, whether
// the kernel refuses it or the node gives up before; what a crash has left is gone after a
// start.
func TestSnapshotGivesRoomBack(t *testing.T) {
	mnt := testkit.NewDisk(t, "4m", 0)
	free := func() uint64 {
		var st unix.Statfs_t
		must(t, unix.Statfs(mnt, &st))
		return st.Bavail
	}
	rc := Config{Dir: datadir.Layout(mnt)}
	crashed := filepath.Join(rc.Dir.Raft(), "snapshots", "1-2-3"+unfinished)
	must(t, os.MkdirAll(crashed, 0o700))
	try := func(name string) error {
		t.Helper()
		store, err := openSnapshots(rc, hclog.NewNullLogger())
		must(t, err)
		before := free()
		_, trans := raft.NewInmemTransport("")
		sink, err := store.Create(1, 9, 1, raft.Configuration{}, 1, trans)
		must(t, err)
		var failed error
		for range 5 << 20 / 1000 {
			if _, failed = sink.Write(make([]byte, 1000)); failed != nil {
				break
			}
		}
		if err := sink.Cancel(); err != nil {
			t.Errorf("%s: cancelling: %v", name, err)
		}
		if after := free(); after+8 < before { // the monitor writes a little now and then
			t.Errorf("%s: %d blocks free, %d before", name, after, before)
		}
		return failed
	}
	if err := try("unwatched"); !errors.Is(err, unix.ENOSPC) {
		t.Errorf("a snapshot larger than the disk: %v", err)
	}
	if _, err := os.Lstat(crashed); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("an unfinished snapshot after a start: %v", err)
	}
	var err error
	if rc.Disk, err = disk.Watch(mnt, disk.Limits{Low: 2 << 20, Reserve: -1}, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	defer rc.Disk.Close()
	if err := try("watched"); !errors.Is(err, watchlist.ErrDiskFull) {
		t.Errorf("a snapshot on a watched disk: %v, want ErrDiskFull", err)
	}
}
