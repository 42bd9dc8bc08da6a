package stop

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxUndecided is the most attachments of undecided referrals that a node holds, so that they can't fill its disk.
const maxUndecided = 1000

// file describes a stored attachment. All of it stands in the file's name, so that a file that can't be read any more
// is still erased on time.
type file struct {
	record watchlist.AdjudicationID
	// at is Attachment.At.
	at int64
	// hit reports that the record was last seen confirmed.
	hit bool
}

func (f file) name() string {
	state := "open"
	if f.hit {
		state = "hit"
	}
	return fmt.Sprintf("%s.%d.%s", f.record, f.at, state)
}

// parseName is the inverse of file.name.
func parseName(name string) (f file, ok bool) {
	parts := strings.Split(name, ".")
	if len(parts) != 3 {
		return f, false
	}
	at, err := strconv.ParseInt(parts[1], 10, 64)
	f = file{record: watchlist.AdjudicationID(parts[0]), at: at, hit: parts[2] == "hit"}
	return f, err == nil && f.name() == name
}

// Store holds attachments as sealed files in one folder. It is safe for concurrent use.
type Store struct {
	// OnDamage is told of each file that turns out damaged or gone. Set it before the store is shared.
	OnDamage func(watchlist.AdjudicationID)

	dir    string
	sealer registry.Sealer

	mu        sync.Mutex
	files     map[watchlist.AdjudicationID]file // files, corrected and versions are guarded by mu.
	corrected []watchlist.AdjudicationID
	// versions spares readVersion the reading of files that have not changed.
	versions map[watchlist.AdjudicationID]version
	// removed tells that this node knows of its removal from the cluster. It is guarded by mu, and lasts as the file removedMark.
	removed bool
}

// removedMark is the name of an empty file beside the attachments.
const removedMark = "removed"

// errRemoved refuses an attachment at a removed node, where nobody could look at it.
var errRemoved = fmt.Errorf("this node was removed from the cluster: %w", watchlist.ErrNoLeader)

// OpenStore lists the attachments in dir, which need not exist, and erases what a crash left half-written.
func OpenStore(dir string, sealer registry.Sealer) (*Store, error) {
	return openStore(dir, sealer, shred)
}

func openStore(dir string, sealer registry.Sealer, eraseLeftover func(path string) error) (*Store, error) {
	s := &Store{dir: dir, sealer: sealer, files: map[watchlist.AdjudicationID]file{}, OnDamage: func(watchlist.AdjudicationID) {}}
	s.versions = map[watchlist.AdjudicationID]version{}
	list, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("listing the attachments of referrals: %w", err)
	}
	for _, item := range list {
		if f, ok := parseName(item.Name()); ok {
			s.files[f.record] = f
			s.corrected = append(s.corrected, f.record)
		} else if item.Name() == removedMark {
			s.removed = true
		} else if strings.HasPrefix(item.Name(), ".") && item.Type().IsRegular() { // a temporary file of durable.WriteFile
			if err := eraseLeftover(filepath.Join(dir, item.Name())); err != nil {
				return nil, fmt.Errorf("erasing a half-written attachment: %w", err)
			}
		}
	}
	return s, nil
}

func (s *Store) path(f file) string { return filepath.Join(s.dir, f.name()) }

// associatedData ties a sealed file to its record and to this format.
func associatedData(id watchlist.AdjudicationID) []byte { return []byte("vigie/attachment/1 " + id) }

// list describes all stored attachments.
func (s *Store) list() []file {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.files))
}

// put stores an attachment durably. If the record has one, put adds only what addPart takes.
func (s *Store) put(a *watchlist.Attachment) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.add(a)
}

// putFromHome is like put, for a correction that an edge post got from its home. A file keeps its time of writing, so that its
// photos are not sent home again.
func (s *Store) putFromHome(a *watchlist.Attachment) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, ok := s.files[a.Record]
	if !ok {
		return s.add(a)
	}
	before, err := os.Stat(s.path(f))
	if err != nil {
		return err
	}
	if err := s.add(a); err != nil {
		return err
	}
	return os.Chtimes(s.path(f), before.ModTime(), before.ModTime())
}

// takeCorrected returns the records whose file may have got a correction since the last call.
func (s *Store) takeCorrected() []watchlist.AdjudicationID {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := s.corrected
	s.corrected = nil
	return ids
}

func (s *Store) isRemoved() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.removed
}

// markRemoved notes that this node was removed. The store takes no attachment from then on, even if the note can't be written.
func (s *Store) markRemoved() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.removed = true
	path := filepath.Join(s.dir, removedMark)
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return fmt.Errorf("noting the removal: %w", err)
	}
	return durable.WriteFile(path, nil, 0o600)
}

func (s *Store) unmarkRemoved() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := os.Remove(filepath.Join(s.dir, removedMark)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("deleting the note of a removal: %w", err)
	}
	s.removed = false
	return nil
}

func (s *Store) add(a *watchlist.Attachment) error {
	if s.removed {
		return errRemoved
	}
	if a.Correction != nil {
		s.corrected = append(s.corrected, a.Record)
	}
	if f, ok := s.files[a.Record]; ok {
		stored, err := s.read(f)
		if errors.Is(err, errDamaged) {
			return s.write(f, a)
		}
		if err != nil || !addPart(stored, a) {
			return err
		}
		return s.write(f, stored)
	}
	undecided := 0
	for _, f := range s.files {
		if !f.hit {
			undecided++
		}
	}
	if undecided >= maxUndecided {
		return fmt.Errorf("%d attachments wait for a decision: %w", undecided, watchlist.ErrOverloaded)
	}
	f := file{record: a.Record, at: a.At}
	err := disk.MarkFull(s.write(f, a))
	if _, statErr := os.Stat(s.path(f)); statErr == nil { // A file whose folder could not be synced must be erased too.
		s.files[a.Record] = f
	}
	return err
}

func (s *Store) write(f file, a *watchlist.Attachment) error {
	delete(s.versions, f.record)
	plain, err := command.Marshal(a)
	if err != nil {
		return fmt.Errorf("encoding an attachment: %w", err)
	}
	sealed, err := s.sealer.Seal(plain, associatedData(f.record))
	if err != nil {
		return fmt.Errorf("sealing an attachment: %w", err)
	}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return fmt.Errorf("storing an attachment: %w", err)
	}
	return errors.Join(durable.WriteFile(s.path(f), sealed, 0o600), durable.SyncDir(filepath.Dir(s.dir)))
}

// get reads the attachment of a record. The error is watchlist.ErrNotFound if there is none.
func (s *Store) get(id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, ok := s.files[id]
	if !ok {
		return nil, watchlist.ErrNotFound
	}
	return s.read(f)
}

// version says which parts of an attachment a node holds. The zero value stands for none.
type version struct {
	HasTraveller bool  `cbor:"1,keyasint,omitempty"`
	CorrectedAt  int64 `cbor:"2,keyasint,omitempty"`
}

// covers reports whether a file of version v has all that one of the other version has.
func (v version) covers(other version) bool {
	hasTraveller := v.HasTraveller || !other.HasTraveller
	return hasTraveller && v.CorrectedAt >= other.CorrectedAt
}

// readVersion returns the version of a record's attachment. A damaged file counts as none, so that a copy replaces it.
func (s *Store) readVersion(id watchlist.AdjudicationID) (version, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, isStored := s.files[id]
	if known, ok := s.versions[id]; ok || !isStored {
		return known, nil
	}
	a, err := s.read(f)
	if err != nil {
		return version{}, wait.Ignore(err, errDamaged)
	}
	s.versions[id] = version{HasTraveller: !a.Traveller.IsZero(), CorrectedAt: findCorrectedAt(a)}
	return s.versions[id], nil
}

// errDamaged lets a case go on as one without an attachment.
var errDamaged = fmt.Errorf("the attachment is damaged: %w", watchlist.ErrNotFound)

func (s *Store) read(f file) (*watchlist.Attachment, error) {
	sealed, err := os.ReadFile(s.path(f))
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.EIO) {
		return nil, fmt.Errorf("reading an attachment: %w", err)
	}
	plain, err := s.sealer.Open(sealed, associatedData(f.record))
	if err != nil {
		s.versions[f.record] = version{}
		s.OnDamage(f.record)
		return nil, errDamaged
	}
	a := &watchlist.Attachment{}
	return a, transport.Decode(plain, a)
}

// markHit notes in the file's name whether the record is a hit.
func (s *Store) markHit(id watchlist.AdjudicationID, hit bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, ok := s.files[id]
	if !ok || old.hit == hit {
		return nil
	}
	marked := file{record: id, at: old.at, hit: hit}
	if err := os.Rename(s.path(old), s.path(marked)); err != nil {
		return fmt.Errorf("marking an attachment: %w", err)
	}
	s.files[id] = marked
	return durable.SyncDir(s.dir)
}

// erase destroys the attachment of a record, if there is one.
func (s *Store) erase(id watchlist.AdjudicationID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, ok := s.files[id]
	if !ok {
		return nil
	}
	if err := shred(s.path(f)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("erasing an attachment: %w", err)
	}
	delete(s.versions, id)
	delete(s.files, id)
	return durable.SyncDir(s.dir)
}

// shred overwrites a file and removes it. The file is removed also if it can't be overwritten, as on a full disk that
// copies on write.
func shred(path string) error {
	if f, err := os.OpenFile(path, os.O_WRONLY, 0); err == nil {
		if info, err := f.Stat(); err == nil {
			_, _ = f.Write(make([]byte, info.Size()))
			_ = f.Sync()
		}
		_ = f.Close()
	}
	return os.Remove(path)
}

// Reseal writes every attachment again with the sealer's present key. A damaged file is left as it is.
func (s *Store) Reseal() error {
	for _, f := range s.list() {
		if err := s.reseal(f.record); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) reseal(id watchlist.AdjudicationID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, ok := s.files[id]
	if !ok {
		return nil
	}
	a, err := s.read(f)
	if err == nil {
		return s.write(f, a)
	}
	if _, isDisk := errors.AsType[*fs.PathError](err); isDisk && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
