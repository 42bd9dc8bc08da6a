package mrz

import (
	"errors"
	"fmt"
)

var errCutOff = errors.New("the file is cut off or damaged: read the chip again")

// element is one BER-TLV data object. Go's encoding/asn1 reads DER alone, and chips also write
// lengths in a longer form than DER allows.
type element struct {
	tag   uint32
	value []byte
}

// readElement reads the data object at the start of b, and returns what follows it.
func readElement(b []byte) (e element, rest []byte, err error) {
	const maxTagBytes, maxLengthBytes = 3, 4
	if len(b) < 2 {
		return e, nil, errCutOff
	}
	at := 1
	e.tag = uint32(b[0])
	for more := b[0]&0x1f == 0x1f; more; at++ {
		if at >= min(maxTagBytes, len(b)-1) {
			return e, nil, errCutOff
		}
		e.tag, more = e.tag<<8|uint32(b[at]), b[at]&0x80 != 0
	}
	length := uint64(b[at])
	b = b[at+1:]
	if length >= 0x80 {
		count := int(length & 0x7f)
		if count == 0 || count > min(maxLengthBytes, len(b)) {
			return e, nil, errCutOff
		}
		length = 0
		for _, digit := range b[:count] {
			length = length<<8 | uint64(digit)
		}
		b = b[count:]
	}
	if length > uint64(len(b)) {
		return e, nil, errCutOff
	}
	e.value = b[:length]
	return e, b[length:], nil
}

// findValue follows a path of tags into nested data objects, taking the first object with each tag.
func findValue(b []byte, path ...uint32) ([]byte, error) {
	for _, tag := range path {
		for {
			if len(b) == 0 {
				return nil, fmt.Errorf("the data object %X is missing: read the chip again", tag)
			}
			e, rest, err := readElement(b)
			if err != nil {
				return nil, err
			}
			if e.tag == tag {
				b = e.value
				break
			}
			b = rest
		}
	}
	return b, nil
}
