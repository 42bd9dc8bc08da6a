package tamper

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"vigie/internal/wrap"
)

// The beginning of a segment, and the length and checksum before each record.
const (
	magicLen = 8
	frameLen = 8
)

// Segments lists the files that hold the events of the log in dir, oldest first.
func Segments(dir string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.seg"))
	slices.Sort(files)
	return files, err
}

// Split gives the beginning of a closed segment, and its events.
func Split(path string) (head []byte, events [][]byte, err error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, fmt.Errorf("read a segment: %w", err)
	}
	for at := magicLen; at < len(b); {
		if len(b)-at < frameLen {
			return nil, nil, fmt.Errorf("%s ends within a record", filepath.Base(path))
		}
		end := at + frameLen + int(binary.LittleEndian.Uint32(b[at:]))
		if end > len(b) {
			return nil, nil, fmt.Errorf("%s ends within a record", filepath.Base(path))
		}
		if head == nil {
			head = b[:end]
		} else {
			events = append(events, b[at:end])
		}
		at = end
	}
	return head, events, nil
}

// Join writes a segment of what Split gave.
func Join(path string, head []byte, events [][]byte) error {
	return wrap.Error(os.WriteFile(path, slices.Concat(head, slices.Concat(events...)), 0o600), "write a segment")
}
