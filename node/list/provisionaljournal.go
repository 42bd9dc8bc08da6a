package list

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/fxamacker/cbor/v2"

	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// ext is the ending of a journal's files; what ends otherwise was left by a crash.
const ext = ".entry"

// version is the first byte of a file's content.
const version = 1

// Provisional is safe for concurrent use; readers take no lock. What it returns is not
// modified.
type Provisional struct {
	dir    string
	sealer registry.Sealer
	// damaged names the files of which Open could read neither copy.
	damaged []string

	mu   sync.Mutex // held by writers
	list atomic.Pointer[[]watchlist.ProvisionalEntry]
}

// newPattern names files that are being written.
const newPattern = "new-*"

// OpenProvisional reads the journal in dir, which need not exist. An entry of which neither copy can be read is
// logged and left where it is: the node serves without it.
func OpenProvisional(dir string, sealer registry.Sealer, log *slog.Logger) (*Provisional, error) {
	j := &Provisional{dir: dir, sealer: sealer}
	if err := j.load(log); err != nil {
		return nil, err
	}
	// What a crash left half-written was never acknowledged.
	half, err := filepath.Glob(filepath.Join(dir, newPattern))
	for _, path := range half {
		err = errors.Join(err, os.Remove(path))
	}
	if err != nil {
		return nil, fmt.Errorf("removing half-written provisional entries: %w", err)
	}
	return j, nil
}

func (j *Provisional) load(log *slog.Logger) error {
	files, err := os.ReadDir(j.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("reading the provisional entries: %w", err)
	}
	var ids []watchlist.EntryID
	for _, file := range files {
		if id, ok := strings.CutSuffix(strings.TrimSuffix(file.Name(), durable.MirrorSuffix), ext); ok {
			ids = append(ids, watchlist.EntryID(id))
		} else if strings.HasPrefix(file.Name(), ".") {
			_ = os.Remove(filepath.Join(j.dir, file.Name())) // A crash has left a copy half-written. The next start tries again.
		}
	}
	var list []watchlist.ProvisionalEntry
	for _, id := range slices.Compact(ids) {
		name := filepath.Base(j.path(id))
		usedMirror, err := durable.ReadMirrored(j.path(id), func(sealed []byte) error {
			p, err := decode(sealed, id, j.sealer)
			if err == nil {
				list = append(list, *p)
			}
			return err
		})
		if err != nil {
			log.Error("a provisional entry can't be read; 'vigie fsck' tells more", "file", name, "error", err)
			j.damaged = append(j.damaged, name)
		} else if usedMirror {
			log.Warn("a provisional entry was mended from its second copy. Check the disk", "event", "disk_mended", "part", "provisional")
		}
	}
	j.publish(list)
	return nil
}

// ListDamaged names the files of the entries that Open could not read.
func (j *Provisional) ListDamaged() []string { return j.damaged }

// EachProvisional reads the files in dir in the order of their names and calls f with each
// entry, or with the error of a file that is damaged or another's.
func EachProvisional(dir string, sealer registry.Sealer, f func(name string, p *watchlist.ProvisionalEntry, err error)) error {
	files, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading the provisional entries: %w", err)
	}
	for _, file := range files {
		id, ok := strings.CutSuffix(file.Name(), ext)
		if !ok {
			continue
		}
		p, err := read(filepath.Join(dir, file.Name()), watchlist.EntryID(id), sealer)
		f(file.Name(), p, err)
	}
	return nil
}

func read(path string, id watchlist.EntryID, sealer registry.Sealer) (*watchlist.ProvisionalEntry, error) {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return decode(sealed, id, sealer)
}

func decode(sealed []byte, id watchlist.EntryID, sealer registry.Sealer) (*watchlist.ProvisionalEntry, error) {
	plain, err := sealer.Open(sealed, associated(id))
	if err != nil {
		return nil, fmt.Errorf("opening the seal: %w", err)
	}
	if len(plain) == 0 || plain[0] != version {
		return nil, errors.New("it is of a format that this release doesn't know")
	}
	p := &watchlist.ProvisionalEntry{}
	if err := cbor.Unmarshal(plain[1:], p); err != nil {
		return nil, errors.New("its content is no entry")
	}
	if p.Entry == nil || p.Entry.ID != id {
		return nil, errors.New("it holds another entry than its name says")
	}
	return p, nil
}

// associated ties a sealed file to its name.
func associated(id watchlist.EntryID) []byte { return []byte("provisional entry " + id) }

// All lists the entries in the order in which they were written, those whose time is
// over among them.
func (j *Provisional) All() []watchlist.ProvisionalEntry { return *j.list.Load() }

// Matchable lists the entries that may appear in a lead at now, Unix milliseconds.
func (j *Provisional) Matchable(now int64) []*watchlist.Entry {
	var out []*watchlist.Entry
	for _, p := range j.All() {
		if p.Matchable(now) {
			out = append(out, p.Entry)
		}
	}
	return out
}

// Add keeps an entry durably before it matches. It fails with
// watchlist.ErrProvisionalFull or watchlist.ErrDiskFull. An entry that is there already is replaced.
func (j *Provisional) Add(p watchlist.ProvisionalEntry) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	rest := j.without(p.Entry.ID)
	if len(rest) >= watchlist.MaxProvisional {
		return watchlist.ErrProvisionalFull
	}
	if err := j.keep(&p); err != nil {
		return err
	}
	j.publish(append(rest, p))
	return nil
}

// keep seals an entry and writes its file.
func (j *Provisional) keep(p *watchlist.ProvisionalEntry) error {
	plain, err := cbor.Marshal(*p)
	if err != nil {
		return fmt.Errorf("encoding a provisional entry: %w", err)
	}
	sealed, err := j.sealer.Seal(append([]byte{version}, plain...), associated(p.Entry.ID))
	if err != nil {
		return fmt.Errorf("sealing a provisional entry: %w", err)
	}
	if err := j.write(p.Entry.ID, sealed); err != nil {
		return fmt.Errorf("keeping a provisional entry: %w", disk.MarkFull(err))
	}
	return nil
}

// Remove drops an entry, whose file is gone when it returns. It fails with
// watchlist.ErrNotFound.
func (j *Provisional) Remove(id watchlist.EntryID) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	rest := j.without(id)
	if len(rest) == len(j.All()) {
		return fmt.Errorf("provisional entry: %w", watchlist.ErrNotFound)
	}
	err := durable.RemoveMirror(j.path(id))
	if err == nil {
		err = os.Remove(j.path(id))
	}
	if errors.Is(err, fs.ErrNotExist) { // by a try before, whose end did not reach the disk
		err = nil
	}
	if err := errors.Join(err, durable.SyncDir(j.dir)); err != nil {
		return fmt.Errorf("removing a provisional entry: %w", err)
	}
	j.publish(rest)
	return nil
}

// without is a copy of the list without one entry.
func (j *Provisional) without(id watchlist.EntryID) []watchlist.ProvisionalEntry {
	return slices.DeleteFunc(slices.Clone(j.All()), func(p watchlist.ProvisionalEntry) bool { return p.Entry.ID == id })
}

func (j *Provisional) publish(list []watchlist.ProvisionalEntry) {
	slices.SortStableFunc(list, func(a, b watchlist.ProvisionalEntry) int { return int(a.WrittenAt - b.WrittenAt) })
	j.list.Store(&list)
}

func (j *Provisional) path(id watchlist.EntryID) string { return filepath.Join(j.dir, string(id)+ext) }

// write leaves the whole file or none, whatever happens.
func (j *Provisional) write(id watchlist.EntryID, sealed []byte) error {
	if err := os.MkdirAll(j.dir, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(j.dir, newPattern)
	if err != nil {
		return err
	}
	_, err = f.Write(sealed)
	if err := durable.Commit(f, j.path(id), err); err != nil {
		return err
	}
	return errors.Join(durable.WriteMirror(j.path(id), sealed), durable.SyncDir(j.dir), durable.SyncDir(filepath.Dir(j.dir)))
}
