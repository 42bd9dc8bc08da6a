package replica

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"vigie/cluster/store/disk"
	"vigie/internal/wrap"
	"vigie/watchlist"
)

const (
	// unfinished ends the name of a snapshot's folder until it is whole.
	unfinished = ".tmp"
	// stateBin is the file in a snapshot's folder that holds the state.
	stateBin = "state.bin"
	// A snapshot checks the free space every freeCheckEvery bytes and leaves 1/reserveDivisor of disk.Limits.Low to
	// others. The reserve is small, because on a nearly full disk only a snapshot lets the log shrink.
	reserveDivisor = 16
	freeCheckEvery = 64 << 10
)

// SnapshotStore is raft's snapshot folder with cleanup added. Raft leaves a snapshot that ran out of room, or was cut
// short by a crash, on disk with its file open. The space would be lost and erased records would be kept.
type SnapshotStore struct {
	*raft.FileSnapshotStore
	dir    string
	disk   *disk.Monitor // may be nil
	offers offers
}

// openSnapshots opens the store and removes the snapshots that earlier runs did not finish.
func openSnapshots(rc Config, logger hclog.Logger) (*SnapshotStore, error) {
	s := &SnapshotStore{dir: filepath.Join(rc.Dir.Raft(), "snapshots"), disk: rc.Disk}
	if err := s.dropUnfinished("*"); err != nil {
		return nil, err
	}
	var err error
	if s.FileSnapshotStore, err = raft.NewFileSnapshotStoreWithLogger(rc.Dir.Raft(), keptSnapshots, logger); err != nil {
		return nil, fmt.Errorf("opening the snapshots: %w", err)
	}
	return s, nil
}

// List implements raft.SnapshotStore. It omits a snapshot whose metadata contradicts the name of its folder. The
// metadata has no checksum: with a flipped bit a node could claim entries that it lacks, win an election, and undo
// acknowledged writes.
func (s *SnapshotStore) List() ([]*raft.SnapshotMeta, error) {
	list, err := s.FileSnapshotStore.List()
	if err != nil {
		return nil, err // raft says what it was doing
	}
	for _, m := range list {
		m.ConfigurationIndex = configurationIndex(m.ConfigurationIndex, m.Index)
	}
	return slices.DeleteFunc(list, func(m *raft.SnapshotMeta) bool {
		_, err := os.Lstat(filepath.Join(s.dir, m.ID))
		return err != nil || !strings.HasPrefix(m.ID, fmt.Sprintf("%d-%d-", m.Term, m.Index))
	}), nil
}

// Remove deletes a snapshot.
func (s *SnapshotStore) Remove(id string) error { return os.RemoveAll(filepath.Join(s.dir, id)) }

// DropDamaged removes the snapshot id, which may be empty, and all snapshots with damaged metadata, provided that a
// sound snapshot exists. Raft never removes the latter, and they may hold erased records.
func (s *SnapshotStore) DropDamaged(id string) error {
	folders, err := os.ReadDir(s.dir) // read first, so that the list below has every newer snapshot
	if err != nil {
		return fmt.Errorf("looking for damaged snapshots: %w", err)
	}
	list, err := s.List()
	if err != nil || len(list) == 0 || list[0].ID == id {
		return err
	}
	for _, f := range folders {
		listed := slices.ContainsFunc(list, func(m *raft.SnapshotMeta) bool { return m.ID == f.Name() })
		if strings.HasSuffix(f.Name(), unfinished) || listed && f.Name() != id {
			continue
		}
		if err := s.Remove(f.Name()); err != nil {
			return fmt.Errorf("removing a damaged snapshot: %w", err)
		}
	}
	return nil
}

// discard removes a received snapshot that could not be restored, so that the next start does not fail on it too.
func (s *SnapshotStore) discard(index, term uint64) error {
	list, err := s.List()
	if err != nil {
		return err
	}
	for _, m := range list {
		if m.Index != index || m.Term != term {
			continue
		}
		place := filepath.Join(s.dir, m.ID)
		// The rename comes first, so that a crash cannot leave half of a listed snapshot.
		if err := errors.Join(os.Rename(place, place+unfinished), os.RemoveAll(place+unfinished)); err != nil {
			return fmt.Errorf("removing a snapshot that could not be restored: %w", err)
		}
	}
	return nil
}

// dropUnfinished removes the unfinished snapshots whose names match pattern.
func (s *SnapshotStore) dropUnfinished(pattern string) error {
	list, err := filepath.Glob(filepath.Join(s.dir, pattern+unfinished))
	for _, path := range list {
		err = errors.Join(err, os.RemoveAll(path))
	}
	return wrap.Error(err, "removing unfinished snapshots")
}

// Create implements raft.SnapshotStore.
func (s *SnapshotStore) Create(
	version raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (raft.SnapshotSink, error) {
	if whole, ok := s.takeOffered(index, term); ok {
		return whole, nil
	}
	sink, err := s.create(version, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, err
	}
	return sink, nil
}

func (s *SnapshotStore) create(
	version raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (*snapshotSink, error) {
	sink, err := s.FileSnapshotStore.Create(version, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, errors.Join(err, s.dropUnfinished(fmt.Sprintf("%d-%d-*", term, index)))
	}
	out := &snapshotSink{SnapshotSink: sink, dir: filepath.Join(s.dir, sink.ID()), disk: s.disk}
	if out.state, err = os.OpenFile(filepath.Join(out.dir+unfinished, stateBin), os.O_WRONLY, 0); err != nil {
		return nil, errors.Join(fmt.Errorf("opening a snapshot's file: %w", err), sink.Cancel())
	}
	return out, nil
}

// snapshotSink is a snapshot that is being written.
type snapshotSink struct {
	raft.SnapshotSink
	dir   string   // the folder's name once it is whole
	state *os.File // the file that raft writes; nil once it has ended
	disk  *disk.Monitor
	since int // bytes written since the last check of the free space
}

// Write implements io.Writer. It fails before the disk is completely full.
func (s *snapshotSink) Write(b []byte) (int, error) {
	if s.since += len(b); s.since >= freeCheckEvery && s.disk != nil {
		s.since = 0
		if free, err := s.disk.Free(); err == nil && free < s.disk.Limits().Low/reserveDivisor {
			return 0, fmt.Errorf("%w: a snapshot needs more than is free", watchlist.ErrDiskFull)
		}
	}
	return s.SnapshotSink.Write(b) // io.Writer's own
}

// Close implements raft.SnapshotSink.
func (s *snapshotSink) Close() error { return errors.Join(s.SnapshotSink.Close(), s.release()) }

// Cancel implements raft.SnapshotSink.
func (s *snapshotSink) Cancel() error {
	// Raft flushes before it cancels, so an error here only repeats the disk's failure.
	_ = s.SnapshotSink.Cancel()
	return s.release()
}

// release frees the space of a snapshot that was not completed. The file is truncated, because raft may hold it open.
func (s *snapshotSink) release() error {
	if s.state == nil {
		return nil
	}
	f := s.state
	s.state = nil
	var err error
	if _, gone := os.Lstat(s.dir); errors.Is(gone, fs.ErrNotExist) {
		err = errors.Join(f.Truncate(0), os.RemoveAll(s.dir+unfinished))
	}
	return wrap.Error(errors.Join(err, f.Close()), "ending a snapshot")
}
