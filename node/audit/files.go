package audit

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"vigie/internal/wrap"
)

// File is one file of a copy of a log.
type File struct {
	Name string
	// Read returns its content.
	Read func() ([]byte, error)
}

func newFile(dir, name string) File {
	return File{name, func() ([]byte, error) {
		b, err := readSectors(filepath.Join(dir, name))
		return b, wrap.Error(err, "read audit log")
	}}
}

// ListFiles lists the files that make up a log that nobody writes. A missing folder has none.
func ListFiles(dir string) ([]File, error) {
	list, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list audit log: %w", err)
	}
	var out []File
	for _, e := range list {
		// The folder holds spare space too.
		name, ext := e.Name(), filepath.Ext(e.Name())
		isOfLog := name == headName || name == startName || ext == segSuffix || ext == damagedSuffix
		if isOfLog && e.Type().IsRegular() {
			out = append(out, newFile(dir, name))
		}
	}
	return out, nil
}

// Snapshot lists the files of the log as it stands now. Appends go on, and are not in the files; Drop and Reseal wait
// until release is called.
func (l *Log) Snapshot() (files []File, release func(), err error) {
	l.dropping.Lock()
	// The head is read first, so that it vouches for no event beyond the end taken below.
	head, err := newFile(l.dir, headName).Read()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		l.dropping.Unlock()
		return nil, nil, err
	}
	l.mu.RLock()
	tail, end := segmentName(l.firsts[len(l.firsts)-1]), l.tailOff
	l.mu.RUnlock()
	present, err := ListFiles(l.dir)
	if err != nil {
		l.dropping.Unlock()
		return nil, nil, err
	}
	for _, f := range present {
		switch readWhole := f.Read; {
		case f.Name == headName:
			f.Read = func() ([]byte, error) { return head, nil }
		case f.Name == tail:
			f.Read = func() ([]byte, error) {
				b, err := readWhole()
				return b[:min(int64(len(b)), end)], err
			}
		case f.Name > tail && filepath.Ext(f.Name) == segSuffix:
			continue // The segment was begun just now.
		}
		files = append(files, f)
	}
	return append(files, l.listLeavesOfGaps()...), l.dropping.Unlock, nil
}

// listLeavesOfGaps returns the files of KeepLeaves that a gap has made irreplaceable.
func (l *Log) listLeavesOfGaps() (files []File) {
	gaps := l.Gaps()
	if len(gaps) == 0 {
		return nil
	}
	for _, path := range l.listIndexFiles(treeSuffix) {
		var first, last uint64
		_, err := fmt.Sscanf(filepath.Base(path), "%d-%d"+leavesSuffix, &first, &last)
		if err == nil && slices.ContainsFunc(gaps, func(g Gap) bool { return g.First <= last && g.Last >= first }) {
			files = append(files, newFile(l.dir, filepath.Join(indexFolder, filepath.Base(path))))
		}
	}
	return files
}
