package snapshot

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"vigie/cluster/registry"

	"github.com/klauspost/compress/zstd"
)

// Frame is a run of records as a snapshot holds them, and what they add up to.
type Frame struct {
	// Packed are the compressed records.
	Packed           []byte
	Sum              registry.Sum
	Records, Entries uint64
}

// AppendRecord appends a record as frames hold it before they are compressed.
func AppendRecord(b []byte, r registry.Record) []byte { return appendRecord(b, r) }

// Packer compresses and opens frames. It is safe for concurrent use.
type Packer struct {
	enc  *zstd.Encoder
	dec  *zstd.Decoder
	fast bool
}

// NewPacker makes a packer that is quick rather than thorough: most of a frame are
// templates, which no effort makes much smaller. For a fast link it leaves the tenth out
// that costs most, and frames of entries as they are: they would be a quarter smaller, but
// to make them so costs a source as much as all else that it does for them.
func NewPacker(fast bool) (*Packer, error) {
	enc, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderCRC(true), zstd.WithNoEntropyCompression(fast))
	if err != nil {
		return nil, fmt.Errorf("snapshot: %w", err)
	}
	dec, err := zstd.NewReader(nil, zstd.WithDecoderMaxMemory(maxFrame))
	if err != nil {
		return nil, fmt.Errorf("snapshot: %w", err)
	}
	return &Packer{enc, dec, fast}, nil
}

// Pack compresses what AppendRecord wrote.
func (p *Packer) Pack(raw []byte) []byte {
	if p.fast && bytes.HasPrefix(raw, entriesFirst) {
		return stored(raw)
	}
	return p.enc.EncodeAll(raw, nil)
}

// entriesFirst begins frames whose first record is an entry.
var entriesFirst = append([]byte{byte(len(registry.BucketEntries))}, registry.BucketEntries...)

// stored gives a frame of zstd (RFC 8878, 3.1.1) that holds b as it is, in raw blocks.
func stored(b []byte) []byte {
	const (
		magic = 0xfd2fb528
		sized = 0b10_1_00000 // the size follows in four bytes, and is the window's
		most  = 128 << 10    // bytes of a block
	)
	out := binary.LittleEndian.AppendUint32(make([]byte, 0, len(b)+12+3*(len(b)/most)), magic)
	out = binary.LittleEndian.AppendUint32(append(out, sized), uint32(len(b)))
	for last := false; !last; {
		n := min(len(b), most)
		last = n == len(b)
		head := uint32(n) << 3 // type 0: raw
		if last {
			head |= 1
		}
		out = append(append(out, byte(head), byte(head>>8), byte(head>>16)), b[:n]...)
		b = b[n:]
	}
	return out
}

// Opened is what a frame holds.
type Opened struct {
	// Raw is what Pack was given, and Records are in its memory.
	Raw     []byte
	Records []registry.Record
}

// Open gives what Pack was given, and the frame with what its records add up to. It
// fails with ErrCorrupt on anything else than whole records.
func (p *Packer) Open(packed []byte) (o Opened, f Frame, err error) {
	f.Packed = packed
	if o.Raw, err = p.dec.DecodeAll(packed, nil); err != nil {
		return Opened{}, f, fmt.Errorf("snapshot frame: %w: %w", ErrCorrupt, err)
	}
	o.Records = make([]registry.Record, 0, usualRecords)
	for rest := o.Raw; len(rest) > 0; {
		var r registry.Record
		if r, rest, err = cutRecord(rest); err != nil {
			return Opened{}, f, err
		}
		o.Records = append(o.Records, r)
		f.Sum.Add(r)
		if r.Bucket == registry.BucketEntries {
			f.Entries++
		}
	}
	f.Records = uint64(len(o.Records))
	return o, f, nil
}

// usualRecords is how many entries with a template a frame of a transfer holds.
const usualRecords = 64

// AddFrame takes a frame of a Packer as it is. It is not kept.
func (s *Writer) AddFrame(f Frame) error {
	if err := s.flush(); err != nil {
		return err
	}
	s.sum.Join(f.Sum)
	s.records += f.Records
	s.entries += f.Entries
	s.packed = append(append(s.packed[:0], kindRecords), f.Packed...)
	return s.part(s.packed)
}
