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

// A state that this node fetches by itself becomes a snapshot of raft's. It is written into
// raft's folder while it comes, once, and raft then takes it as it is, in place of a copy of
// what it is sent.

// snapshotAhead is such a snapshot. It implements transfer.Sink, for one goroutine at a time.
type IncomingSnapshot struct {
	*snapshotSink
	index, term uint64
	Size        int64
	// synced bytes are on the disk, or on the way there; unsynced is why they are not.
	synced  int64
	syncing sync.WaitGroup
	syncErr error
}

// syncAhead is how much of such a snapshot is written before it is brought to the disk, while
// more comes: at the end somebody waits.
const syncEvery = 16 << 20

// begin makes the snapshot of a state that is still coming.
func (s *SnapshotStore) BeginIncoming(
	index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (*IncomingSnapshot, error) {
	sink, err := s.create(raft.SnapshotVersionMax, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, err
	}
	return &IncomingSnapshot{snapshotSink: sink, index: index, term: term}, nil
}

// Write implements transfer.Sink.
func (a *IncomingSnapshot) Write(b []byte) (int, error) {
	n, err := a.snapshotSink.Write(b)
	if a.Size += int64(n); a.Size-a.synced >= syncEvery {
		a.syncing.Wait()
		a.synced = a.Size
		a.syncing.Go(func() { a.syncErr = errors.Join(a.syncErr, a.state.Sync()) })
	}
	return n, err
}

// Close implements transfer.Sink. The snapshot comes to its place when raft closes it.
func (a *IncomingSnapshot) Close() error {
	a.syncing.Wait()
	if err := errors.Join(a.syncErr, a.state.Sync()); err != nil { // the kernel tells once
		return fmt.Errorf("bringing a snapshot to the disk: %w", err)
	}
	return nil
}

// Cancel implements transfer.Sink.
func (a *IncomingSnapshot) Cancel() error {
	a.syncing.Wait()
	if a.state != nil {
		_ = a.state.Truncate(0) // raft syncs what it removes
	}
	return a.snapshotSink.Cancel()
}

// wholeSnapshot is one as raft gets it: it copies what it is sent into it, and closes it.
type writtenSnapshot struct {
	*snapshotSink
	size int64
}

// ReadFrom implements io.ReaderFrom: all is here already.
func (w writtenSnapshot) ReadFrom(io.Reader) (int64, error) { return w.size, nil }

// offers are what raft finds instead of making or checking it itself.
type offers struct {
	mu sync.Mutex
	// ahead is for the next Create of its raft index and term.
	incoming *IncomingSnapshot
	// taken is the id of a snapshot that was handed over and not opened since.
	taken string
}

// offer has raft find a whole snapshot when it is about to write it, until withdraw.
func (s *SnapshotStore) Offer(a *IncomingSnapshot) {
	s.offers.mu.Lock()
	defer s.offers.mu.Unlock()
	s.offers.incoming = a
}

// withdraw removes what was offered and not taken.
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

// offered gives the snapshot of a state to raft, if it is there.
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

// Open implements raft.SnapshotStore. Raft reads all of a snapshot for a checksum before it
// gives it out. That is left out once for one that was written a moment ago: its frames are
// sealed, each to its place, and whoever reads them finds a change.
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
		return meta, r, err //nolint:wrapcheck // raft says what it was doing
	}
	list, err := s.List()
	if err != nil {
		return nil, nil, err //nolint:wrapcheck // as above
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

// buffered is a file that is read in large pieces.
type buffered struct {
	io.Reader
	io.Closer
}
