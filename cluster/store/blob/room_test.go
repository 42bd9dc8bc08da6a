package blob

import (
	"bytes"
	"log/slog"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

// fullDisk is a Disk without room until it is told otherwise.
type fullDisk struct {
	anyDisk
	room atomic.Bool
}

func (d *fullDisk) Room() error {
	if d.room.Load() {
		return nil
	}
	return watchlist.ErrDiskFull
}

// TestNoRoom: on a full disk a photo is shown that another node has, and nothing of it is
// written: what is left of the disk is for the list. Wanted photos are not even fetched until
// there is room.
func TestNoRoom(t *testing.T) {
	n := newNet(t, "b")
	want := photo(2*PieceSize + 1000)
	id, err := n.stores["b"].Put(t.Context(), want)
	if err != nil {
		t.Fatal(err)
	}
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	disk := &fullDisk{}
	s, err := Open(t.TempDir(), Options{Sealer: key, Peers: n, Logger: slog.New(slog.DiscardHandler), Retry: time.Hour, Disk: disk})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	if got, err := s.Get(t.Context(), id); err != nil || !bytes.Equal(got, want) {
		t.Errorf("a photo that another node has: %d bytes, %v", len(got), err)
	}
	if list, err := os.ReadDir(s.partialDir()); err != nil || len(list) > 0 || s.Has(id) {
		t.Errorf("%d pieces were written to a full disk, %v", len(list), err)
	}
	s.mu.Lock()
	s.wanted[id] = false
	s.mu.Unlock()
	before := s.Stats().Bytes
	if missing, _ := s.fetchRound(t.Context()); missing != 1 || s.Wanted() != 1 || s.Stats().Bytes != before {
		t.Errorf("%d missing, %d wanted, %d bytes fetched for nothing", missing, s.Wanted(), s.Stats().Bytes-before)
	}
	disk.room.Store(true)
	if missing, _ := s.fetchRound(t.Context()); missing != 0 || !s.Has(id) {
		t.Errorf("%d missing once there is room", missing)
	}
}
