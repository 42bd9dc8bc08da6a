package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

// Files names what a Monitor and a Log make in their folders besides raft-wal's own
// files.
func Files() []string {
	return []string{reserveFile, probeFile, probeFile + ".new", markFile, votedFile}
}

// Acknowledged gives the raft index up to which the log in dir, which no Log has
// open, has confirmed entries; 0 when that is not known.
func Acknowledged(dir string) (index uint64, err error) {
	f, err := os.Open(filepath.Join(dir, markFile))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("opening the log's mark: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	return mark{f}.get()
}

// Vote gives the term, and that of the last vote, that the log in dir would go by, which no Log
// has open; get reads raft-wal's notes. repaired tells that these are damaged, and their copy is
// sound. The error wraps ErrCorrupt when no copy helps.
func Vote(dir string, get func(key []byte) ([]byte, error)) (term, vote uint64, repaired bool, err error) {
	var kept ballot
	ok := false
	f, err := os.Open(filepath.Join(dir, votedFile))
	if err == nil {
		kept, ok, err = (&voted{f: f}).read()
		err = errors.Join(err, f.Close())
	} else if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	if err != nil {
		return 0, 0, false, fmt.Errorf("reading the copy of the vote: %w", err)
	}
	stored, err := ballotOf(get)
	b, repaired, err := stored.judge(err, kept, ok)
	return b.term, b.voteTerm, repaired, err
}

// Verify checks an entry that lies in a log at index against its checksum, if it has
// one. The error wraps ErrCorrupt.
func Verify(l *raft.Log, index uint64) error { return verify(l, index) }
