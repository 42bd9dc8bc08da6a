package registry

import (
	"encoding/binary"
	"math"
)

// Each record that a feed brings rewrites its whole bucket, so a long list would spend most of its time in CBOR's reflection. These
// functions write and read the same bytes directly.

// The first bytes of CBOR values (RFC 8949, section 3).
const (
	cborUnsigned = 0 << 5
	cborBytes    = 2 << 5
	cborText     = 3 << 5
	cborArray    = 4 << 5
	cborSimple   = 7 << 5

	cborFalse, cborTrue = 20, 21
	// A number below cborLong stands in the first byte. From cborLong on, that byte says that 1, 2, 4 or 8 bytes follow.
	cborLong = 24
)

const receivedRecordFields = 10

func appendHead(b []byte, kind byte, n uint64) []byte {
	switch {
	case n < cborLong:
		return append(b, kind|byte(n))
	case n <= math.MaxUint8:
		return append(b, kind|cborLong, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, kind|(cborLong+1)), uint16(n))
	case n <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(b, kind|(cborLong+2)), uint32(n))
	}
	return binary.BigEndian.AppendUint64(append(b, kind|(cborLong+3)), n)
}

// encodeReceivedBucket returns what command.Marshal returns. ok is false for an unusual record, which is left to that function.
func encodeReceivedBucket(records []ReceivedRecord) (b []byte, ok bool) {
	b = appendHead(make([]byte, 0, 104*len(records)+8), cborArray, uint64(len(records)))
	for i := range records {
		r := &records[i]
		if len(r.Hash) == 0 || r.Expires < 0 {
			return nil, false
		}
		b = appendHead(b, cborArray, receivedRecordFields)
		b = append(appendHead(b, cborText, uint64(len(r.ID))), r.ID...)
		b = appendHead(b, cborUnsigned, uint64(r.Kind))
		b = append(appendHead(b, cborBytes, uint64(len(r.Hash))), r.Hash...)
		for _, n := range [...]uint64{r.From, r.Revision, uint64(r.Expires), uint64(r.Bytes), r.Revoked, r.Epoch} {
			b = appendHead(b, cborUnsigned, n)
		}
		aside := uint64(cborFalse)
		if r.Aside {
			aside = cborTrue
		}
		b = appendHead(b, cborSimple, aside)
	}
	return b, true
}

// cborReader reads values of the kinds that its caller expects. After anything else, failed is set and the values mean nothing.
type cborReader struct {
	rest   []byte
	failed bool
}

func (r *cborReader) take(n uint64) []byte {
	if n > uint64(len(r.rest)) {
		r.failed = true
		return nil
	}
	b := r.rest[:n:n]
	r.rest = r.rest[n:]
	return b
}

func (r *cborReader) readHead(kind byte) (n uint64) {
	first := r.take(1)
	if r.failed || first[0]-kind > cborLong+3 {
		r.failed = true
		return 0
	}
	short := first[0] - kind
	if short < cborLong {
		return uint64(short)
	}
	for _, b := range r.take(1 << (short - cborLong)) {
		n = n<<8 | uint64(b)
	}
	return n
}

// decodeReceivedBucket reads what encodeReceivedBucket wrote. The hashes point into b.
func decodeReceivedBucket(b []byte) (records []ReceivedRecord, ok bool) {
	in := cborReader{rest: b}
	count := in.readHead(cborArray)
	if count > uint64(len(b)) {
		return nil, false
	}
	records = make([]ReceivedRecord, count, count+1) // The caller mostly adds one.
	for i := range records {
		if in.readHead(cborArray) != receivedRecordFields {
			return nil, false
		}
		r := &records[i]
		r.ID = string(in.take(in.readHead(cborText)))
		r.Kind = uint8(in.readHead(cborUnsigned))
		r.Hash = in.take(in.readHead(cborBytes))
		r.From = in.readHead(cborUnsigned)
		r.Revision = in.readHead(cborUnsigned)
		r.Expires = int64(in.readHead(cborUnsigned))
		r.Bytes = uint32(in.readHead(cborUnsigned))
		r.Revoked = in.readHead(cborUnsigned)
		r.Epoch = in.readHead(cborUnsigned)
		r.Aside = in.readHead(cborSimple) == cborTrue
	}
	return records, !in.failed && len(in.rest) == 0
}
