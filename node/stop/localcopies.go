package stop

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"vigie/cluster/registry"
	"vigie/internal/durable"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// copiesLabel ties the sealed file to its format.
const copiesLabel = "vigie/record-copies/1"

// copiesFile is the content of the sealed file.
type copiesFile struct {
	// Served tells that the home has sent copies.
	Served bool `cbor:"1,keyasint,omitempty"`
	// Epoch is that of the home's feed, and After the home's place up to which the copies are complete.
	// A record of an earlier epoch has the Index 0.
	Epoch   uint64                      `cbor:"2,keyasint,omitempty"`
	After   watchlist.AdjudicationPlace `cbor:"3,keyasint"`
	Records []watchlist.Adjudication    `cbor:"4,keyasint,omitempty"`
	// Logins names the home's accounts in those records.
	Logins map[string]string `cbor:"5,keyasint,omitempty"`
	// Sent says which version of each record's attachment the home has got.
	Sent map[watchlist.AdjudicationID]string `cbor:"6,keyasint,omitempty"`
	// HomeLevel is the Level of the home's last feedserve.RecordsMark.
	HomeLevel uint16 `cbor:"7,keyasint,omitempty"`
	// FullNames is as in feedserve.RecordsPage.
	FullNames map[string]string `cbor:"8,keyasint,omitempty"`
	// OwnLevel is the feature level of the release that fetched the copies. Earlier releases drop it.
	OwnLevel uint16 `cbor:"9,keyasint,omitempty"`
}

// RecordCopies stores an edge post's copies of its records at home. On other nodes it stays empty. It is safe for concurrent use.
type RecordCopies struct {
	// WereLost tells that OpenCopies could read neither the file nor its mirror.
	WereLost bool

	path   string
	sealer registry.Sealer

	mu      sync.Mutex
	file    copiesFile // file and version are guarded by mu. A change replaces the file's slice and maps.
	version uint64
}

// OpenRecordCopies reads the file, which need not exist. A file that can't be read is fetched from the home again.
func OpenRecordCopies(path string, sealer registry.Sealer, log *slog.Logger) *RecordCopies {
	c := &RecordCopies{path: path, sealer: sealer}
	usedMirror, err := durable.ReadMirrored(path, c.decode)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		c.file, c.WereLost = copiesFile{}, true
		log.Error("this post's copies of its records can't be read; it decides no case until its home has sent them again", "error", err)
	} else if usedMirror {
		log.Warn("this post's records were mended from their second copy. Check the disk", "event", "disk_mended", "part", "records")
	}
	return c
}

func (c *RecordCopies) decode(sealed []byte) error {
	plain, err := c.sealer.Open(sealed, []byte(copiesLabel))
	if err != nil {
		return err
	}
	decoder, err := cbor.DecOptions{MaxArrayElements: math.MaxInt32}.DecMode()
	if err != nil {
		return err
	}
	return decoder.Unmarshal(plain, &c.file)
}

// update stores what change makes of the file's content.
func (c *RecordCopies) update(change func(*copiesFile)) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	next := c.file
	next.Records = slices.Clone(next.Records)
	// Unlike maps.Clone, these are never nil.
	next.Logins = maps.Collect(maps.All(c.file.Logins))
	next.FullNames = maps.Collect(maps.All(c.file.FullNames))
	next.Sent = maps.Collect(maps.All(c.file.Sent))
	change(&next)
	before, err := command.Marshal(c.file)
	if err != nil {
		return err
	}
	after, err := command.Marshal(next)
	if err != nil || bytes.Equal(before, after) {
		return err
	}
	if err := c.write(after); err != nil {
		return fmt.Errorf("storing the copies of this post's records: %w", err)
	}
	c.file = next
	c.version++
	return nil
}

func (c *RecordCopies) write(plain []byte) error {
	sealed, err := c.sealer.Seal(plain, []byte(copiesLabel))
	if err != nil {
		return err
	}
	dir := filepath.Dir(c.path)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := durable.WriteFile(c.path, sealed, 0o600); err != nil {
		return err
	}
	return errors.Join(durable.WriteMirror(c.path, sealed), durable.SyncDir(filepath.Dir(dir)))
}

// Reseal writes the file again with the sealer's present key, if there is one.
func (c *RecordCopies) Reseal() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := os.Stat(c.path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	plain, err := command.Marshal(c.file)
	if err != nil {
		return err
	}
	return c.write(plain)
}

func (c *RecordCopies) snapshot() copiesFile {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.file
}

// list returns the copies, which the caller must not change, and a number that changes with them.
func (c *RecordCopies) list() (copiesFile, uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.file, c.version
}

// AreServed reports whether this node is an edge post whose home sends it copies.
func (c *RecordCopies) AreServed() bool { return c.snapshot().Served }

func (c *RecordCopies) findLogin(account string) string { return c.snapshot().Logins[account] }

// SentVersion returns which version of a record's attachment the home has got, or "".
func (c *RecordCopies) SentVersion(id watchlist.AdjudicationID) string { return c.snapshot().Sent[id] }

// NoteSent notes that the home has got a version of a record's attachment.
func (c *RecordCopies) NoteSent(id watchlist.AdjudicationID, version string) error {
	return c.update(func(f *copiesFile) { f.Sent[id] = version })
}

// prune drops the copies that have not changed for 30 days, and the extracts whose time is over.
func (f *copiesFile) prune(now int64) {
	f.Records = slices.DeleteFunc(f.Records, func(a watchlist.Adjudication) bool { return now >= a.ChangedAt+watchlist.WatchHit })
	kept := map[watchlist.AdjudicationID]bool{}
	for i := range f.Records {
		a := &f.Records[i]
		kept[a.ID] = true
		if now >= lifecycle.KeepComparedUntil(a) {
			a.DropExtracts()
		}
	}
	maps.DeleteFunc(f.Sent, func(id watchlist.AdjudicationID, _ string) bool { return !kept[id] })
}
