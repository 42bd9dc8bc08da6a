package repair

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"sync"

	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
)

const (
	chunksFile = "chunks"
	stateFile  = "state"
	// headLen is what precedes a sealed chunk: its name and its length.
	headLen = nameLen + 4
	// tallyLen is what precedes the records in a sealed chunk: what they add up to.
	tallyLen = 32 + 8 + 8
	// maxSealed bounds a chunk in the file: one record may be as large as a snapshot
	// takes.
	maxSealed = 5 << 20
)

// store keeps checked chunks in one file that only grows. Nothing is synced: what a
// crash spoils does not open, and is fetched again.
type store struct {
	sealer registry.Sealer

	mu   sync.Mutex
	file *os.File
	end  int64
	at   map[Name]place // noted ones have no size
	buf  []byte         // of put
}

type place struct {
	offset int64
	size   int
}

// openStore finds what an earlier run has left.
func openStore(dir string, sealer registry.Sealer) (*store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the folder of a transfer: %w", err)
	}
	f, err := os.OpenFile(filepath.Join(dir, chunksFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the chunks of a transfer: %w", err)
	}
	s := &store{sealer: sealer, file: f, at: map[Name]place{}}
	if err := s.scan(); err != nil {
		return nil, errors.Join(fmt.Errorf("read the chunks of a transfer: %w", err), f.Close())
	}
	return s, nil
}

// scan reads the heads up to the first that makes no sense.
func (s *store) scan() error {
	st, err := s.file.Stat()
	if err != nil {
		return err
	}
	var head [headLen]byte
	for s.end+headLen <= st.Size() {
		if _, err := s.file.ReadAt(head[:], s.end); err != nil {
			return err
		}
		size := int64(binary.BigEndian.Uint32(head[nameLen:]))
		if size == 0 || size > maxSealed || s.end+headLen+size > st.Size() {
			break
		}
		s.at[Name(head[:])] = place{s.end + headLen, int(size)}
		s.end += headLen + size
	}
	return nil
}

func (s *store) has(n Name) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, ok := s.at[n]
	return ok
}

// note remembers that a chunk has gone where it belongs, without keeping it.
func (s *store) note(n Name) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.at[n] = place{}
}

// forget drops what was only noted: what was made of it is gone.
func (s *store) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.at, func(_ Name, p place) bool { return p.size == 0 })
}

// put keeps a chunk that was checked.
func (s *store) put(n Name, f snapshot.Frame) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.buf = append(s.buf[:0], f.Sum.Bytes()...)
	s.buf = binary.BigEndian.AppendUint64(s.buf, f.Records)
	s.buf = binary.BigEndian.AppendUint64(s.buf, f.Entries)
	s.buf = append(s.buf, f.Packed...)
	sealed, err := s.sealer.Seal(s.buf, chunkAD(n))
	if err != nil {
		return fmt.Errorf("seal a chunk: %w", err)
	}
	s.buf = binary.BigEndian.AppendUint32(append(s.buf[:0], n[:]...), uint32(len(sealed)))
	s.buf = append(s.buf, sealed...)
	if _, err := s.file.WriteAt(s.buf, s.end); err != nil {
		return fmt.Errorf("keep a chunk: %w", err)
	}
	s.at[n] = place{s.end + headLen, len(sealed)}
	s.end += int64(len(s.buf))
	return nil
}

// get reads a chunk back. One that is damaged is forgotten, and ok is false.
func (s *store) get(n Name) (f snapshot.Frame, ok bool, err error) {
	s.mu.Lock()
	p, ok := s.at[n]
	s.mu.Unlock()
	if !ok {
		return f, false, nil
	}
	if p.size == 0 {
		return f, false, errTwice
	}
	sealed := make([]byte, p.size)
	if _, err := s.file.ReadAt(sealed, p.offset); err != nil && !errors.Is(err, io.EOF) {
		return f, false, fmt.Errorf("read a chunk: %w", err)
	}
	plain, err := s.sealer.Open(sealed, chunkAD(n))
	if err != nil || len(plain) < tallyLen {
		s.mu.Lock()
		delete(s.at, n)
		s.mu.Unlock()
		return f, false, nil
	}
	if f.Sum, err = registry.ParseSum(plain[:32]); err != nil {
		return f, false, err
	}
	f.Records, f.Entries = binary.BigEndian.Uint64(plain[32:]), binary.BigEndian.Uint64(plain[40:])
	f.Packed = plain[tallyLen:]
	return f, true, nil
}

func chunkAD(n Name) []byte { return append([]byte("vigie/transfer/1\x00"), n[:]...) }

func (s *store) close() error { return s.file.Close() }

// errTwice: no two chunks hold the same records.
var errTwice = fmt.Errorf("a chunk comes twice: %w", ErrWrong)

// errMissing: a chunk that was kept did not open again.
var errMissing = errors.New("a chunk was damaged on the disk")
