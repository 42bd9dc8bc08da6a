package replica

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/hashicorp/raft"
)

// IncomingSnapshot is a state that this node fetches and writes into raft's folder as it arrives. Raft later adopts
// the file without copying it. IncomingSnapshot implements repair.Sink and is not safe for concurrent use.
type IncomingSnapshot struct {
	*snapshotSink
	index, term uint64
	// Size is the number of bytes written.
	Size int64
	// synced counts the bytes whose sync has begun, and syncErr collects the failures of those syncs.
	synced  int64
	syncing sync.WaitGroup
	syncErr error
}

// syncEvery is how many bytes are written between two background syncs, which keep the final sync short.
const syncEvery = 16 << 20

// BeginIncoming creates the snapshot for a state that is about to arrive.
func (s *SnapshotStore) BeginIncoming(
	index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (*IncomingSnapshot, error) {
	sink, err := s.create(raft.SnapshotVersionMax, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, err
	}
	return &IncomingSnapshot{snapshotSink: sink, index: index, term: term}, nil
}

// Write implements repair.Sink.
func (a *IncomingSnapshot) Write(b []byte) (int, error) {
	n, err := a.snapshotSink.Write(b)
	if a.Size += int64(n); a.Size-a.synced >= syncEvery {
		a.syncing.Wait()
		a.synced = a.Size
		a.syncing.Go(func() { a.syncErr = errors.Join(a.syncErr, a.state.Sync()) })
	}
	return n, err
}

// Close implements repair.Sink. It only syncs: the snapshot becomes visible when raft closes it.
func (a *IncomingSnapshot) Close() error {
	a.syncing.Wait()
	if err := errors.Join(a.syncErr, a.state.Sync()); err != nil { // the kernel reports a failure only once
		return fmt.Errorf("bringing a snapshot to the disk: %w", err)
	}
	return nil
}

// Cancel implements repair.Sink.
func (a *IncomingSnapshot) Cancel() error {
	a.syncing.Wait()
	if a.state != nil {
		_ = a.state.Truncate(0) // raft syncs what it removes
	}
	return a.snapshotSink.Cancel()
}

// writtenSnapshot is a complete IncomingSnapshot in the form of the sink that raft copies into and closes.
type writtenSnapshot struct {
	*snapshotSink
	size int64
}

// ReadFrom implements io.ReaderFrom. It reads nothing, because the content is already there.
func (w writtenSnapshot) ReadFrom(io.Reader) (int64, error) { return w.size, nil }

// offers holds a snapshot already on disk, so raft need not write or verify it again.
type offers struct {
	mu sync.Mutex
	// incoming is returned by the next Create with its index and term.
	incoming *IncomingSnapshot
	// taken is the id of a snapshot that raft has adopted and not yet opened.
	taken string
}

// Offer makes Create return a, already written, when raft asks for a snapshot of the same index and term.
func (s *SnapshotStore) Offer(a *IncomingSnapshot) {
	s.offers.mu.Lock()
	defer s.offers.mu.Unlock()
	s.offers.incoming = a
}

// Withdraw deletes an offered snapshot that raft has not taken.
func (s *SnapshotStore) Withdraw() error {
	s.offers.mu.Lock()
	a := s.offers.incoming
	s.offers.incoming = nil
	s.offers.mu.Unlock()
	if a == nil {
		return nil
	}
	return a.Cancel()
}

// takeOffered returns the offered snapshot if it has this index and term.
func (s *SnapshotStore) takeOffered(index, term uint64) (w writtenSnapshot, ok bool) {
	s.offers.mu.Lock()
	defer s.offers.mu.Unlock()
	a := s.offers.incoming
	if a == nil || a.index != index || a.term != term {
		return w, false
	}
	s.offers.incoming, s.offers.taken = nil, a.ID()
	return writtenSnapshot{a.snapshotSink, a.Size}, true
}

// Open implements raft.SnapshotStore. Raft reads a whole snapshot for its checksum before opening it. That pass is
// skipped once for a snapshot that was just adopted: every frame is sealed to its position, so the reader detects any
// change.
func (s *SnapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.offers.mu.Lock()
	taken := s.offers.taken == id
	if taken {
		s.offers.taken = ""
	}
	s.offers.mu.Unlock()
	if !taken {
		meta, r, err := s.FileSnapshotStore.Open(id)
		if err == nil {
			meta.ConfigurationIndex = configurationIndex(meta.ConfigurationIndex, meta.Index)
		}
		return meta, r, err // raft says what it was doing
	}
	list, err := s.List()
	if err != nil {
		return nil, nil, err // as above
	}
	for _, meta := range list {
		if meta.ID != id {
			continue
		}
		f, err := os.Open(filepath.Join(s.dir, id, stateBin))
		if err != nil {
			return nil, nil, fmt.Errorf("opening a snapshot: %w", err)
		}
		return meta, buffered{bufio.NewReaderSize(f, freeCheckEvery), f}, nil
	}
	return nil, nil, errors.New("a snapshot is gone that was written just now")
}

// buffered is a file with a read buffer.
type buffered struct {
	io.Reader
	io.Closer
}
