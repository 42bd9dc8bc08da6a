package audit

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// File is one file of a copy of a log.
type File struct {
	Name string
	// Read returns its content.
	Read func() ([]byte, error)
}

func newFile(dir, name string) File {
	return File{name, func() ([]byte, error) {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, fmt.Errorf("read audit log: %w", err)
		}
		return b, nil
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
		if name := e.Name(); e.Type().IsRegular() && (name == headName || name == startName || filepath.Ext(name) == segSuffix) {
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
	if err != nil {
		l.dropping.Unlock()
		return nil, nil, err
	}
	files = []File{{headName, func() ([]byte, error) { return head, nil }}}
	l.mu.RLock()
	defer l.mu.RUnlock()
	if l.start.First > 1 {
		files = append(files, newFile(l.dir, startName))
	}
	for _, first := range l.firsts {
		files = append(files, newFile(l.dir, segmentName(first)))
	}
	tail := &files[len(files)-1]
	readWhole, end := tail.Read, l.tailOff
	tail.Read = func() ([]byte, error) {
		b, err := readWhole()
		return b[:min(int64(len(b)), end)], err
	}
	return files, l.dropping.Unlock, nil
}
