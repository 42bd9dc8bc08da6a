package heif

import (
	"encoding/binary"
	"iter"
)

// box is a box of the container (ISO/IEC 14496-12, 4.2).
type box struct {
	kind    string
	content []byte
}

// listBoxes yields the boxes that follow each other in b, up to the first that does not fit.
func listBoxes(b []byte) iter.Seq[box] {
	return func(yield func(box) bool) {
		for len(b) >= 8 {
			size, header := uint64(binary.BigEndian.Uint32(b)), uint64(8)
			if size == 0 {
				size = uint64(len(b))
			} else if size == 1 && len(b) >= 16 {
				size, header = binary.BigEndian.Uint64(b[8:]), 16
			}
			if size < header || size > uint64(len(b)) || !yield(box{string(b[4:8]), b[header:size]}) {
				return
			}
			b = b[size:]
		}
	}
}

// findBox returns the content of the first box of a kind, or nil.
func findBox(b []byte, kind string) []byte {
	for found := range listBoxes(b) {
		if found.kind == kind {
			return found.content
		}
	}
	return nil
}

// fields reads the fields of a box in turn. Past the end it gives zeros and sets short.
type fields struct {
	rest  []byte
	short bool
}

func (f *fields) readBytes(n int) []byte {
	if n > len(f.rest) {
		f.rest, f.short = nil, true
		return make([]byte, n)
	}
	b := f.rest[:n]
	f.rest = f.rest[n:]
	return b
}

// readNumber reads a big-endian number of n bytes.
func (f *fields) readNumber(n int) (v uint64) {
	for _, b := range f.readBytes(n) {
		v = v<<8 | uint64(b)
	}
	return v
}

// readEither reads a number of 32 bits if wide, else of 16.
func (f *fields) readEither(wide bool) int {
	if wide {
		return int(f.readNumber(4))
	}
	return int(f.readNumber(2))
}

// openFullBox reads the version and the flags that a full box begins with.
func openFullBox(content []byte) (f *fields, version, flags uint64) {
	f = &fields{rest: content}
	return f, f.readNumber(1), f.readNumber(3)
}
