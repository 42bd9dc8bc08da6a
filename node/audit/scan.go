package audit

import (
	"bufio"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"math"
	"os"
	"slices"
)

// errTorn marks a record that ends before its length says, or whose checksum is
// wrong: what a power cut leaves at the very end of a log.
var errTorn = errors.New("record incomplete")

// scanner reads the records of a sound segment in order. What it fails on is left to readSegment.
type scanner struct {
	r *bufio.Reader
	// off is where the next record starts.
	off int64
	buf []byte // of next
}

func newScanner(f *os.File, offset int64) *scanner {
	return &scanner{r: bufio.NewReaderSize(io.NewSectionReader(f, offset, math.MaxInt64-offset), 32<<10), off: offset}
}

// header returns the sealed header at the beginning of the file.
func (s *scanner) header() ([]byte, error) {
	b := make([]byte, len(magic))
	if _, err := io.ReadFull(s.r, b); err != nil || string(b) != magic {
		return nil, errTorn
	}
	s.off = int64(len(magic))
	return s.next()
}

// length reads the frame before a record.
func (s *scanner) length() (n int, sum uint32, err error) {
	var b [frameLen]byte
	if _, err := io.ReadFull(s.r, b[:]); err != nil {
		return 0, 0, errTorn
	}
	l := binary.LittleEndian.Uint32(b[:])
	if l == 0 || l > maxRecord {
		return 0, 0, errTorn
	}
	return int(l), binary.LittleEndian.Uint32(b[4:]), nil
}

// next returns the sealed bytes of the next record, good until the call after it.
func (s *scanner) next() ([]byte, error) {
	n, sum, err := s.length()
	if err != nil {
		return nil, err
	}
	s.buf = slices.Grow(s.buf[:0], n)
	b := s.buf[:n]
	if _, err := io.ReadFull(s.r, b); err != nil {
		return nil, errTorn
	}
	if crc32.Checksum(b, castTab) != sum {
		return nil, errTorn
	}
	s.off += frameLen + int64(n)
	return b, nil
}

// skip passes over one record without reading it.
func (s *scanner) skip() error {
	n, _, err := s.length()
	if err != nil {
		return err
	}
	if _, err := s.r.Discard(n); err != nil {
		return errTorn
	}
	s.off += frameLen + int64(n)
	return nil
}

// position is how far a verified chain has come.
type position struct {
	// seq is the last event, 0 for none; hash is its chain hash.
	seq  uint64
	hash []byte
	time int64
}
