package registry

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	bolt "go.etcd.io/bbolt"

	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/watchlist/command"
)

// Format is the newest layout of the file that this release knows. A file keeps
// the first one until something is written that only a newer one has: format 2
// begins with the first calibration decision, format 3 with the first reported
// document, format 4 with the first change proposed to the table of spelling
// families, format 5 with what partner countries are told, format 6 with the first
// part of a partner's feed, format 7 with the first erasure, format 8
// with the first adjudication, format 9 with the first clearance,
// format 10 with the first report to or from a partner, format 11 with the first
// checkpoint of an audit log, case, or verdict (its entry is kept as it stood),
// format 12 with the first edge post,
// format 13 with the first decision on the search rules, format 14 with the first webhook,
// or part of a partner's feed whose origin could have it back, format 15 with the first
// disclosure, format 16 with the first passkey,
// format 17 with the first change of an entry whose history is kept, format 18 with the first
// head of a feed to a partner, format 19 with the first feed whose beginning will be
// forgotten, or the first photo that is missing after a loss, format 20 with the first arrest,
// or the first note of how an entry ended that is gone, format 21 with the first note of a
// traveller who was ruled out, format 22 with the first named list under a hidden key, format 23
// with the first note, decision or term on a partner, format 24 with the first decision in the journal,
// format 25 with the first task that the alarm takes up.
const Format uint16 = 25

// firstFormat is the layout of a file without such records.
const firstFormat uint16 = 1

const (
	// lockWait is how long Open waits for another process to let go of the file.
	lockWait = 2 * time.Second
	// mapSize is the address space set aside for the file, 4 GiB on 64-bit
	// machines: below it no reader ever holds up the writer.
	mapSize = 1 << (30 + 2*(^uint(0)>>63))
	// newSuffix names the file that Replace writes beside the old one, nextSuffix that of
	// Prepare.
	newSuffix  = ".new"
	nextSuffix = ".next"
)

// Sealer encrypts values at rest; ad binds a value to its place. Open returns
// memory of its own or fails. Both are safe for concurrent use.
type Sealer interface {
	Seal(plain, ad []byte) ([]byte, error)
	Open(sealed, ad []byte) ([]byte, error)
}

// State is where the store stands: the last raft index applied, its term, the
// state hash, and how many records and entries there are.
type State struct {
	Index   uint64 `cbor:"1,keyasint"`
	Term    uint64 `cbor:"2,keyasint"`
	Hash    Sum    `cbor:"3,keyasint"`
	Records uint64 `cbor:"4,keyasint"`
	Entries uint64 `cbor:"5,keyasint"`
}

// Store is the registry of one node. Reads are safe for concurrent use with
// everything; Update, Replace and Close exclude each other.
type Store struct {
	path   string
	sealer Sealer
	// current is nil once closed.
	current atomic.Pointer[generation]
	// writer is held by Update, Replace and Close.
	writer sync.Mutex
	// background is held for reading by the store's own goroutines, so that Close can wait for them.
	background sync.RWMutex
	// watch is told of each commit; set once, before the store is used.
	watch       func(sync bool) (end func(error))
	doubts      chan struct{}
	entryWrites atomic.Uint64
}

// CountEntryWrites returns how many transactions have added or changed an entry or a reported document since the store was opened.
func (s *Store) CountEntryWrites() uint64 { return s.entryWrites.Load() }

// Open opens the registry at path, or makes an empty one. It removes what an
// interrupted Replace left. The folder must exist. It fails with ErrFormat on a
// file of a newer release, with ErrCorrupt when sealer does not fit, and when
// another process has the file open.
func Open(path string, sealer Sealer) (*Store, error) {
	for _, suffix := range []string{newSuffix, nextSuffix} {
		if err := os.Remove(path + suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("registry: remove unfinished restore: %w", err)
		}
	}
	g, err := openGeneration(path, sealer)
	if err != nil {
		return nil, err
	}
	if err := durable.SyncDir(filepath.Dir(path)); err != nil {
		return nil, errors.Join(err, g.db.Close())
	}
	s := &Store{path: path, sealer: sealer, doubts: make(chan struct{}, 1), watch: func(bool) func(error) { return func(error) {} }}
	s.current.Store(g)
	if err := s.shedClearKeys(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Watch has begin told of each commit to the disk: it is called before, with true
// for a write that is synced, and what it returns after. Call it before the first
// Update.
func (s *Store) Watch(begin func(sync bool) (end func(error))) { s.watch = begin }

// Doubts gets a value when a reader has met a record that does not open. That also happens
// while the key is replaced: Verify tells whether the file is damaged.
func (s *Store) Doubts() <-chan struct{} { return s.doubts }

// runInBackground starts work that uses the file. The work must end soon after the store is closed.
func (s *Store) runInBackground(work func()) {
	go func() {
		s.background.RLock()
		defer s.background.RUnlock()
		if !s.isClosed() {
			work()
		}
	}()
}

func (s *Store) isClosed() bool { return s.current.Load() == nil }

// Close waits for an Update or Replace under way and for the store's own goroutines, and closes the file once the last reader is done.
// Later calls give ErrClosed.
func (s *Store) Close() error {
	s.writer.Lock()
	defer s.writer.Unlock()
	g := s.current.Swap(nil)
	if g == nil {
		return nil
	}
	s.background.Lock()
	defer s.background.Unlock()
	return g.release()
}

// generation is one bbolt file in use. Restoring a state makes a new one; the
// old is closed when its last user lets go.
type generation struct {
	db     *bolt.DB
	sealer Sealer
	// secret is the key of the hidden keys, drawn for this file.
	secret   []byte
	hiders   sync.Pool                   // of hash.Hash, keyed with secret
	batch    atomic.Pointer[hiddenBatch] // that was hidden last
	state    atomic.Pointer[State]
	accounts accounts
	notes    notesCache
	index    *index
	// clearKeys names the buckets whose keys an older release left in the clear. It is empty once a file is open for writing.
	clearKeys map[string]bool
	// torn: the lines of the touched bucket were found damaged.
	torn atomic.Bool
	// hasSoundLines tells that they were checked and found whole.
	hasSoundLines atomic.Bool
	// scannedBytes belongs to View.noteScanned.
	scannedBytes atomic.Int64
	// users counts the readers, and one for being current. At 0 the file is
	// closed and nobody may enter.
	users atomic.Int64
}

// acquire gives the current generation to a reader, who must release it.
func (s *Store) acquire() (*generation, error) {
	for {
		g := s.current.Load()
		if g == nil {
			return nil, ErrClosed
		}
		// A count of 0 means that g was replaced just now: load again.
		for n := g.users.Load(); n > 0; n = g.users.Load() {
			if g.users.CompareAndSwap(n, n+1) {
				return g, nil
			}
		}
	}
}

func (g *generation) release() error {
	if g.users.Add(-1) > 0 {
		return nil
	}
	return wrap.Error(g.db.Close(), "registry: close")
}

func openGeneration(path string, sealer Sealer) (*generation, error) {
	return openFile(path, sealer, &bolt.Options{
		Timeout:         lockWait,
		FreelistType:    bolt.FreelistMapType,
		InitialMmapSize: mapSize,
		NoStatistics:    true,
	})
}

func openFile(path string, sealer Sealer, opt *bolt.Options) (g *generation, err error) {
	if err := Whole(path); errors.Is(err, ErrCut) {
		return nil, fmt.Errorf("registry: %w: %w", ErrCorrupt, err)
	} else if err != nil {
		return nil, fmt.Errorf("registry: %w", err)
	}
	db, err := bolt.Open(path, 0o600, opt)
	if err != nil {
		return nil, fmt.Errorf("registry: open %s: %w", filepath.Base(path), err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, db.Close())
		}
	}()
	g = &generation{db: db, sealer: sealer, index: newIndex()}
	g.users.Store(1)
	var fresh bool
	if err := db.View(func(tx *bolt.Tx) error {
		fresh, err = isFresh(tx)
		return err
	}); err != nil {
		return nil, err
	}
	if fresh && opt.ReadOnly {
		return nil, fmt.Errorf("registry: the file is empty: %w", ErrCorrupt)
	}
	if fresh {
		if err := db.Update(g.format); err != nil {
			return nil, fmt.Errorf("registry: make: %w", err)
		}
	}
	if err := db.View(g.load); err != nil {
		return nil, err
	}
	if len(g.clearKeys) > 0 && !opt.ReadOnly {
		if err := db.Update(g.hideClearKeys); err != nil {
			return nil, fmt.Errorf("registry: upgrade the file: %w", err)
		}
	}
	return g, nil
}

// isFresh tells a file without buckets from a registry, and refuses others.
func isFresh(tx *bolt.Tx) (bool, error) {
	if first, _ := tx.Cursor().First(); first == nil {
		return true, nil
	}
	meta := tx.Bucket(metaBucket)
	if meta == nil || len(meta.Get(metaFormat)) != 2 {
		return false, fmt.Errorf("registry: no format number: %w", ErrCorrupt)
	}
	if f := binary.BigEndian.Uint16(meta.Get(metaFormat)); f > Format {
		return false, fmt.Errorf("registry: format %d, this release reads up to %d: %w", f, Format, ErrFormat)
	}
	return false, nil
}

// format lays out an empty registry.
func (g *generation) format(tx *bolt.Tx) error {
	meta, err := tx.CreateBucket(metaBucket)
	if err != nil {
		return err
	}
	for _, b := range buckets() {
		if b.since > firstFormat {
			continue
		}
		if _, err := tx.CreateBucket([]byte(b.name)); err != nil {
			return err
		}
	}
	secret := make([]byte, 32)
	_, _ = rand.Read(secret) // never fails
	sealed, err := g.sealer.Seal(secret, metaAD(metaSecret))
	if err != nil {
		return err
	}
	if err := meta.Put(metaSecret, sealed); err != nil {
		return err
	}
	if err := meta.Put(metaFormat, binary.BigEndian.AppendUint16(nil, firstFormat)); err != nil {
		return err
	}
	if err := meta.SetSequence(neverClear); err != nil {
		return err
	}
	if err := g.resetTouched(tx, 0); err != nil {
		return err
	}
	return g.putState(tx, State{})
}

// openForWriting returns a bucket, and first raises the file's format if the bucket's records need that.
func openForWriting(tx *bolt.Tx, b bucket) (*bolt.Bucket, error) {
	if bb := tx.Bucket([]byte(b.name)); bb != nil && b.hiddenSince == 0 {
		return bb, nil
	}
	return extend(tx, b)
}

// extend makes the bucket of a newer format, with all others that the file lacks
// up to that format, and raises the file's number, so that an older release
// refuses the file from now on.
func extend(tx *bolt.Tx, b bucket) (*bolt.Bucket, error) {
	format := max(b.since, b.hiddenSince)
	for _, x := range buckets() {
		if x.since > firstFormat && x.since <= format {
			if _, err := tx.CreateBucketIfNotExists([]byte(x.name)); err != nil {
				return nil, err
			}
		}
	}
	bb, meta := tx.Bucket([]byte(b.name)), tx.Bucket(metaBucket)
	if format <= binary.BigEndian.Uint16(meta.Get(metaFormat)) {
		return bb, nil
	}
	return bb, meta.Put(metaFormat, binary.BigEndian.AppendUint16(nil, format))
}

// load reads what the generation keeps in memory.
func (g *generation) load(tx *bolt.Tx) error {
	meta := tx.Bucket(metaBucket)
	secret, err := g.sealer.Open(meta.Get(metaSecret), metaAD(metaSecret))
	if err != nil {
		return fmt.Errorf("registry bucket meta: %w: %w", ErrCorrupt, err)
	}
	g.secret = secret
	format := binary.BigEndian.Uint16(meta.Get(metaFormat)) // isFresh has checked it
	for _, b := range buckets() {
		if b.since <= format && tx.Bucket([]byte(b.name)) == nil {
			return fmt.Errorf("registry bucket %s is missing: %w", b.name, ErrCorrupt)
		}
	}
	g.clearKeys = findClearKeys(tx, format)
	st, err := g.getState(tx)
	if err != nil {
		return err
	}
	g.state.Store(&st)
	return nil
}

func (g *generation) getState(tx *bolt.Tx) (State, error) {
	var st State
	b, err := g.sealer.Open(tx.Bucket(metaBucket).Get(metaPosition), metaAD(metaPosition))
	if err != nil {
		return st, fmt.Errorf("registry bucket meta: %w: %w", ErrCorrupt, err)
	}
	if err := command.Unmarshal(b, &st); err != nil {
		return st, fmt.Errorf("registry bucket meta: %w: %w", ErrCorrupt, err)
	}
	return st, nil
}

func (g *generation) putState(tx *bolt.Tx, st State) error { return g.putMeta(tx, metaPosition, st) }

// putMeta seals v and stores it under a key of the meta bucket.
func (g *generation) putMeta(tx *bolt.Tx, key []byte, v any) error {
	b, err := command.Marshal(v)
	if err != nil {
		return err
	}
	sealed, err := g.sealer.Seal(b, metaAD(key))
	if err != nil {
		return err
	}
	return tx.Bucket(metaBucket).Put(key, sealed)
}

func metaAD(key []byte) []byte { return associated(string(metaBucket), key) }

// associated is what a sealed value is bound to.
func associated(bucket string, fileKey []byte) []byte {
	b := make([]byte, 0, len("vigie/registry/1")+len(bucket)+len(fileKey)+2)
	b = append(b, "vigie/registry/1"...)
	b = append(b, 0)
	b = append(b, bucket...)
	b = append(b, 0)
	return append(b, fileKey...)
}
