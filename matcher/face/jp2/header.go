package jp2

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
)

// The errors of this package wrap one of these.
var (
	ErrCorrupt     = errors.New("damaged JPEG 2000")
	ErrUnsupported = errors.New("unsupported JPEG 2000")
	ErrAbsent      = errors.New("this build has no JPEG 2000 decoder")
)

const (
	fileSignature       = "\x00\x00\x00\x0cjP  \r\n\x87\n"
	codestreamSignature = "\xff\x4f\xff\x51"

	// maxTiles bounds what OpenJPEG allocates before it has read a pixel: some 10 KB a tile.
	maxTiles      = 1024
	maxComponents = 4
	maxBits       = 16
)

// Header is what a codestream says of its picture.
type Header struct {
	Width, Height, Components int
}

// Detect reports whether a file begins as JPEG 2000 does.
func Detect(file []byte) bool {
	return bytes.HasPrefix(file, []byte(fileSignature)) || bytes.HasPrefix(file, []byte(codestreamSignature))
}

// ReadHeader reads the size of the picture from the codestream (ISO/IEC 15444-1, A.5.1), since
// that is the size which the decoder allocates. It refuses more than 1,024 tiles, 4 components or
// 16 bits a sample.
func ReadHeader(file []byte) (Header, error) {
	const fixedPart, perComponent = 42, 3
	stream := findCodestream(file)
	if len(stream) < fixedPart || !bytes.HasPrefix(stream, []byte(codestreamSignature)) {
		return Header{}, fmt.Errorf("%w: no codestream", ErrCorrupt)
	}
	field := func(i int) int64 { return int64(binary.BigEndian.Uint32(stream[8+4*i:])) }
	right, bottom, left, top := field(0), field(1), field(2), field(3)
	tileWidth, tileHeight, tileLeft, tileTop := field(4), field(5), field(6), field(7)
	components := int(binary.BigEndian.Uint16(stream[40:]))
	if right <= left || bottom <= top || max(right, bottom) >= 1<<31 || tileWidth == 0 || tileHeight == 0 ||
		tileLeft > left || tileTop > top || components == 0 || len(stream) < fixedPart+perComponent*components {
		return Header{}, fmt.Errorf("%w: impossible size", ErrCorrupt)
	}
	tiles := ((right - tileLeft + tileWidth - 1) / tileWidth) * ((bottom - tileTop + tileHeight - 1) / tileHeight)
	if tiles > maxTiles || components > maxComponents {
		return Header{}, fmt.Errorf("%w: %d tiles of %d components", ErrUnsupported, tiles, components)
	}
	for c := range components {
		if bits := stream[fixedPart+perComponent*c]&0x7f + 1; bits > maxBits {
			return Header{}, fmt.Errorf("%w: %d bits a sample", ErrUnsupported, bits)
		}
	}
	return Header{Width: int(right - left), Height: int(bottom - top), Components: components}, nil
}

// findCodestream returns the file from its codestream on, or nil if it has none.
func findCodestream(file []byte) []byte {
	if !bytes.HasPrefix(file, []byte(fileSignature)) {
		return file
	}
	for len(file) >= 16 {
		length, header := uint64(binary.BigEndian.Uint32(file)), uint64(8)
		if length == 1 { // The length follows the type, in 64 bits.
			length, header = binary.BigEndian.Uint64(file[8:]), 16
		}
		if string(file[4:8]) == "jp2c" {
			return file[header:]
		}
		if length < header || length > uint64(len(file)) {
			break
		}
		file = file[length:]
	}
	return nil
}
