package audit

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"vigie/node/audit/tamper"
)

// falsification is one way to falsify a log.
type falsification struct {
	Name string
	// Do changes the closed log in dir, which has three segments or more, with two events
	// or more in the second and in the last.
	Do func(dir string) error
}

// listFalsifications lists every way but a flipped byte.
func listFalsifications() []falsification {
	return []falsification{
		{"dropped event", rewriteSegment(1, func(r [][]byte) [][]byte { return slices.Delete(r, 1, 2) })},
		{"reordered events", rewriteSegment(1, func(r [][]byte) [][]byte { r[0], r[1] = r[1], r[0]; return r })},
		{"repeated event", rewriteSegment(1, func(r [][]byte) [][]byte { return slices.Insert(r, 1, r[1]) })},
		{"first segment gone", dropSegment(0)},
		{"middle segment gone", dropSegment(1)},
		{"last segment gone", dropSegment(-1)},
		{"end cut off", rewriteSegment(-1, func(r [][]byte) [][]byte { return r[:len(r)-1] })},
		{"end replaced", rewriteSegment(-1, func(r [][]byte) [][]byte {
			last := slices.Clone(r[len(r)-1])
			last[frameLen+40] ^= 1
			r[len(r)-1] = last
			return r
		})},
		{"all segments gone", func(dir string) error {
			files, err := tamper.Segments(dir)
			for _, f := range files {
				err = errors.Join(err, os.Remove(f))
			}
			return err
		}},
		{"head gone", func(dir string) error { return os.Remove(filepath.Join(dir, "head")) }},
	}
}

// flipEachByte changes each byte of each segment in turn and takes it back. It calls seen after
// each change, with the place, and counts the changes that seen did not notice.
func flipEachByte(dir string, seen func(place string) bool) (flipped, missed int, err error) {
	files, err := tamper.Segments(dir)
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

// findSegment returns file n of the log in dir, -1 for the last.
func findSegment(dir string, n int) (string, error) {
	files, err := tamper.Segments(dir)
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

func dropSegment(n int) func(string) error {
	return func(dir string) error {
		path, err := findSegment(dir, n)
		if err != nil {
			return err
		}
		return os.Remove(path)
	}
}

func rewriteSegment(n int, f func([][]byte) [][]byte) func(string) error {
	return func(dir string) error {
		path, err := findSegment(dir, n)
		if err != nil {
			return err
		}
		head, events, err := tamper.Split(path)
		if err != nil {
			return err
		}
		if len(events) < 2 {
			return fmt.Errorf("%s has %d events; two are needed", filepath.Base(path), len(events))
		}
		return tamper.Join(path, head, f(events))
	}
}
