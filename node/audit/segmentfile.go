package audit

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"slices"
	"syscall"
)

// sectorLen is how many bytes are given up where the disk fails to read.
const sectorLen = 4096

// segmentFile is all that can be read of a segment.
type segmentFile struct {
	first uint64
	// header is nil if it is damaged.
	header *segmentHeader
	// records are in the order of their numbers, and have each number once.
	records []record
	// good is the offset after the last sound record, and size that of the file's end.
	good, size int64
	// flaw is the first thing that is wrong before good, or nil.
	flaw *CorruptError
}

// record is an event or a placeholder whose seal holds.
type record struct {
	place
	plain []byte
	// end is the offset after the record.
	end int64
}

func (r record) position() position {
	return position{seq: r.Seq, hash: HashEvent(r.plain), time: r.Time}
}

// readSegment reads every sound record of a segment. After damage it looks for the next record byte by byte; checksum and seal tell
// a record from other bytes. A missing file is an empty one. An error says nothing about the content.
func readSegment(dir string, first uint64, o Opener) (*segmentFile, error) {
	data, err := readSectors(segmentPath(dir, first))
	if errors.Is(err, fs.ErrNotExist) {
		_, err = os.Stat(dir)
	}
	if err != nil {
		return nil, fmt.Errorf("reading an audit segment: %w", err)
	}
	s := &segmentFile{first: first, size: int64(len(data))}
	for at := int64(0); at < s.size; {
		sealed := cutFrame(data[at:])
		end := at + frameLen + int64(len(sealed))
		if sealed == nil || !s.addRecord(sealed, end, o) {
			at++
			continue
		}
		if s.good == 0 && (s.header == nil || string(data[:at]) != magic) {
			s.noteFlaw("the segment has no sound header")
		} else if s.good > 0 && at > s.good {
			s.noteFlaw("the segment holds bytes that are no event")
		}
		s.good, at = end, end
	}
	slices.SortStableFunc(s.records, func(a, b record) int { return cmp.Compare(a.Seq, b.Seq) })
	s.records = slices.CompactFunc(s.records, func(a, b record) bool { return a.Seq == b.Seq })
	return s, nil
}

// addRecord reports whether sealed bytes are this segment's header or one of its events.
func (s *segmentFile) addRecord(sealed []byte, end int64, o Opener) bool {
	if s.good == 0 {
		if plain, err := o.Open(sealed, []byte(adSegment)); err == nil {
			if h, err := decodeHeader(plain); err == nil && h.First == s.first {
				s.header = &h
			}
			return s.header != nil
		}
	}
	plain, err := o.Open(sealed, []byte(adEvent))
	r := record{plain: plain, end: end}
	if err != nil || decMode.Unmarshal(plain, &r.place) != nil || r.Seq < s.first || len(r.Prev) != hashLen {
		return false
	}
	if r.Seq <= s.lastSeq() {
		s.noteFlaw(fmt.Sprintf("found event %d: events were repeated or reordered", r.Seq))
	}
	s.records = append(s.records, r)
	return true
}

func (s *segmentFile) noteFlaw(reason string) {
	if s.flaw == nil {
		s.flaw = &CorruptError{Segment: segmentName(s.first), Offset: s.good, Seq: max(s.lastSeq(), s.first), Reason: reason}
	}
}

func (s *segmentFile) lastSeq() uint64 {
	if len(s.records) == 0 {
		return s.first - 1
	}
	return s.records[len(s.records)-1].Seq
}

// findStart returns the chain hash before the segment.
func (s *segmentFile) findStart() []byte {
	switch {
	case len(s.records) > 0 && s.records[0].Seq == s.first:
		return s.records[0].Prev
	case s.header != nil:
		return s.header.Prev
	case s.first == 1:
		return genesis()
	}
	return unknownHash
}

// findEnd returns the position of the last record.
func (s *segmentFile) findEnd() position {
	if len(s.records) == 0 {
		return position{seq: s.first - 1, hash: s.findStart()}
	}
	return s.records[len(s.records)-1].position()
}

// cutFrame returns the sealed bytes of the record that b begins with, or nil.
func cutFrame(b []byte) []byte {
	if len(b) < frameLen {
		return nil
	}
	length := int(binary.LittleEndian.Uint32(b))
	if length <= 0 || length > min(maxRecord, len(b)-frameLen) {
		return nil
	}
	sealed := b[frameLen : frameLen+length]
	if crc32.Checksum(sealed, castTab) != binary.LittleEndian.Uint32(b[4:]) {
		return nil
	}
	return sealed
}

// readSectors is os.ReadFile with zeros for the sectors that the disk fails to read.
func readSectors(path string) ([]byte, error) {
	data, err := os.ReadFile(path)
	if !errors.Is(err, syscall.EIO) {
		return data, err
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return nil, err
	}
	data = make([]byte, size)
	for at := int64(0); at < size; at += sectorLen {
		if _, err := f.ReadAt(data[at:min(at+sectorLen, size)], at); err != nil && !errors.Is(err, syscall.EIO) {
			return nil, err
		}
	}
	return data, nil
}
