package tamper

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// The beginning of a segment, and the length and checksum before each record.
const (
	magicLen = 8
	frameLen = 8
)

// Change is one way to falsify a log.
type Change struct {
	Name string
	// Do changes the closed log in dir, which has three segments or more, with two events
	// or more in the second and in the last.
	Do func(dir string) error
}

// Changes lists every way but a flipped byte.
func Changes() []Change {
	return []Change{
		{"dropped event", rewrite(1, func(r [][]byte) [][]byte { return slices.Delete(r, 1, 2) })},
		{"reordered events", rewrite(1, func(r [][]byte) [][]byte { r[0], r[1] = r[1], r[0]; return r })},
		{"repeated event", rewrite(1, func(r [][]byte) [][]byte { return slices.Insert(r, 1, r[1]) })},
		{"first segment gone", without(0)},
		{"middle segment gone", without(1)},
		{"last segment gone", without(-1)},
		{"end cut off", rewrite(-1, func(r [][]byte) [][]byte { return r[:len(r)-1] })},
		{"end replaced", rewrite(-1, func(r [][]byte) [][]byte {
			last := slices.Clone(r[len(r)-1])
			last[frameLen+40] ^= 1
			r[len(r)-1] = last
			return r
		})},
		{"all segments gone", func(dir string) error {
			files, err := Segments(dir)
			for _, f := range files {
				err = errors.Join(err, os.Remove(f))
			}
			return err
		}},
		{"head gone", func(dir string) error { return os.Remove(filepath.Join(dir, "head")) }},
	}
}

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
	if err := os.WriteFile(path, slices.Concat(head, slices.Concat(events...)), 0o600); err != nil {
		return fmt.Errorf("write a segment: %w", err)
	}
	return nil
}

// Flip changes each byte of each segment in turn and takes it back. It calls seen after
// each change, with the place, and counts the changes that seen did not notice.
func Flip(dir string, seen func(place string) bool) (flipped, missed int, err error) {
	files, err := Segments(dir)
	if err != nil {
		return 0, 0, err
	}
	for _, path := range files {
		sound, err := os.ReadFile(path)
		if err != nil {
			return flipped, missed, fmt.Errorf("read a segment: %w", err)
		}
		for i := range sound {
			bad := slices.Clone(sound)
			bad[i] ^= 1
			if err := os.WriteFile(path, bad, 0o600); err != nil {
				return flipped, missed, fmt.Errorf("change a segment: %w", err)
			}
			flipped++
			if !seen(fmt.Sprintf("byte %d of %s", i, filepath.Base(path))) {
				missed++
			}
		}
		if err := os.WriteFile(path, sound, 0o600); err != nil {
			return flipped, missed, fmt.Errorf("put a segment back: %w", err)
		}
	}
	return flipped, missed, nil
}

// segment is file n of the log in dir, -1 for the last.
func segment(dir string, n int) (string, error) {
	files, err := Segments(dir)
	if err != nil {
		return "", err
	}
	if len(files) < 3 {
		return "", fmt.Errorf("the log has %d segments; three are needed", len(files))
	}
	if n < 0 {
		n += len(files)
	}
	return files[n], nil
}

func without(n int) func(string) error {
	return func(dir string) error {
		path, err := segment(dir, n)
		if err != nil {
			return err
		}
		return os.Remove(path)
	}
}

func rewrite(n int, f func([][]byte) [][]byte) func(string) error {
	return func(dir string) error {
		path, err := segment(dir, n)
		if err != nil {
			return err
		}
		head, events, err := Split(path)
		if err != nil {
			return err
		}
		if len(events) < 2 {
			return fmt.Errorf("%s has %d events; two are needed", filepath.Base(path), len(events))
		}
		return Join(path, head, f(events))
	}
}
