package list

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"

	"vigie/watchlist"
)

// JournalHeader is the first line of a journal: which import it belongs to.
type JournalHeader struct {
	Format  int               `json:"vigie_import"`
	Batch   watchlist.BatchID `json:"batch"`
	Input   string            `json:"input_sha256"`
	Mapping string            `json:"mapping_sha256,omitempty"`
	// HasRisingIDs is false in the journals of earlier releases, whose lines must keep their ids.
	HasRisingIDs bool `json:"rising_ids,omitempty"`
}

// JournalStep is one finished step of one line.
type JournalStep struct {
	Line int `json:"line"`
	// Photo counts the line's photos from 1; 0 is the entry itself.
	Photo    int               `json:"photo,omitempty"`
	Entry    watchlist.EntryID `json:"entry,omitempty"`
	Revision uint64            `json:"revision,omitempty"`
	// Refused says why the node refused the step. The next run tries it again.
	Refused string `json:"refused,omitempty"`
}

type stepKey struct{ line, photo int }

// Journal remembers on disk which steps of an import are done. It is safe for
// several goroutines. Losing its last lines does no harm: those steps are sent
// again under the same idempotency keys.
type Journal struct {
	header JournalHeader

	mu   sync.Mutex // guards the fields below
	file *os.File
	done map[stepKey]JournalStep
}

// DigestInput returns the SHA-256 of an input, hexadecimal.
func DigestInput(b []byte) string {
	return watchlist.Digest(b)
}

// ErrOtherInput: the journal belongs to another version of the input or of the
// mapping.
var ErrOtherInput = errors.New("the journal belongs to another version of the input or of its mapping")

// OpenJournal opens the journal at path, or makes one with the header. When it
// exists, its batch id is kept and the rest of the header must be equal, else
// the error is ErrOtherInput. The file has mode 0600: it holds entry ids.
func OpenJournal(path string, h JournalHeader) (*Journal, error) {
	h.Format = 1
	j := &Journal{header: h, done: map[stepKey]JournalStep{}}
	b, err := os.ReadFile(path)
	fresh := errors.Is(err, fs.ErrNotExist) || err == nil && !bytes.ContainsRune(b, '\n')
	if err != nil && !fresh {
		return nil, err
	}
	if fresh {
		return j, j.create(path)
	}
	keep, err := j.read(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if j.file, err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0o600); err != nil {
		return nil, err
	}
	// A line that was cut off by a crash is cut off here too.
	if err := j.file.Truncate(keep); err != nil {
		return nil, errors.Join(err, j.file.Close())
	}
	return j, nil
}

// ReadJournal is OpenJournal for a dry run: the journal knows the steps of the file at path, if there is one, and keeps
// new steps in memory.
func ReadJournal(path string, h JournalHeader) (*Journal, error) {
	j := &Journal{header: h, done: map[stepKey]JournalStep{}}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return j, nil
	} else if err != nil {
		return nil, err
	}
	if _, err := j.read(b); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return j, nil
}

func (j *Journal) create(path string) (err error) {
	if j.file, err = os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600); err != nil {
		return err
	}
	return j.append(j.header)
}

// read loads the journal's lines and returns the length of the complete ones.
func (j *Journal) read(b []byte) (keep int64, err error) {
	sc := bufio.NewScanner(bytes.NewReader(b))
	for first := true; sc.Scan(); first = false {
		end := keep + int64(len(sc.Bytes())) + 1
		if end > int64(len(b)) {
			break
		}
		if first {
			var h JournalHeader
			if err := json.Unmarshal(sc.Bytes(), &h); err != nil || h.Format != 1 {
				return 0, errors.New("not a journal of vigie import; move it away")
			}
			if h.Input != j.header.Input || h.Mapping != j.header.Mapping {
				return 0, ErrOtherInput
			}
			j.header = h
		} else {
			var s JournalStep
			if err := json.Unmarshal(sc.Bytes(), &s); err != nil {
				return 0, errors.New("a line of the journal is damaged; move it away")
			}
			j.done[stepKey{s.Line, s.Photo}] = s
		}
		keep = end
	}
	return keep, sc.Err()
}

func (j *Journal) append(v any) error {
	b, err := json.Marshal(v)
	if err != nil || j.file == nil {
		return err
	}
	_, err = j.file.Write(append(b, '\n'))
	return err
}

// Batch is the id of the import.
func (j *Journal) Batch() watchlist.BatchID { return j.header.Batch }

// Done reports whether the node accepted a step, and returns the step. A refused step is not done.
func (j *Journal) Done(line, photo int) (JournalStep, bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	s, ok := j.done[stepKey{line, photo}]
	return s, ok && s.Refused == ""
}

// SampleEntries returns a few of the entries that the journal has as written, spread over the file.
func (j *Journal) SampleEntries() (sample []watchlist.EntryID) {
	const size = 8
	j.mu.Lock()
	defer j.mu.Unlock()
	steps := slices.DeleteFunc(slices.Collect(maps.Values(j.done)), func(s JournalStep) bool { return s.Photo > 0 || s.Refused != "" })
	slices.SortFunc(steps, func(a, b JournalStep) int { return a.Line - b.Line })
	for i := 0; i < len(steps); i += len(steps)/size + 1 {
		sample = append(sample, steps[i].Entry)
	}
	return sample
}

// Record writes down a finished step.
func (j *Journal) Record(s JournalStep) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.done[stepKey{s.Line, s.Photo}] = s
	return j.append(s)
}

// Key returns the idempotency key of a step: the same for every run of the batch. photo is 0 for the entry.
func (j *Journal) Key(line, photo int) string {
	return "import-" + watchlist.Digest(fmt.Appendf(nil, "vigie import/%s/%d/%d", j.header.Batch, line, photo))[:32]
}

// Close syncs and closes the file.
func (j *Journal) Close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file == nil {
		return nil
	}
	return errors.Join(j.file.Sync(), j.file.Close())
}
