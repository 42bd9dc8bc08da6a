package evalfaces

import (
	"bufio"
	"cmp"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"syscall"

	"github.com/fxamacker/cbor/v2"

	"vigie/watchlist"
)

// cacheFile is the file of a Cache: a sequence of CBOR records (RFC 8742), each
// added when a photo is done.
const cacheFile = "vigie-templates.cbor"

// Cache keeps the templates of photos between runs, so that a run that was ended
// can go on. A record opens only with the digest of its photo, which the file lacks, so the
// cache tells nothing to somebody without the photos. Safe for concurrent use.
type Cache struct {
	dir   string
	model string
	made  bool // the folder is ours

	mu   sync.Mutex
	file *os.File
	have map[[32]byte]record
	hits int
}

// record is one photo of the cache.
type record struct {
	Model     string                `cbor:"1,keyasint"`
	Digest    [32]byte              `cbor:"2,keyasint"`
	Reference []float32             `cbor:"3,keyasint,omitempty"`
	Probe     []float32             `cbor:"4,keyasint,omitempty"`
	Quality   watchlist.FaceQuality `cbor:"5,keyasint,omitzero"`
	Refused   string                `cbor:"6,keyasint,omitempty"`
	Stages    []watchlist.StageTime `cbor:"7,keyasint,omitempty"`
	// Sealed is a whole record, encrypted. In the file, a record has only this, its Model, and a label as its Digest.
	Sealed []byte `cbor:"8,keyasint,omitempty"`
}

// deriveSeal returns the label under which a photo's record is found, and the cipher that opens it.
func deriveSeal(digest [32]byte) (label [32]byte, _ cipher.AEAD) {
	key := sha256.Sum256(append([]byte("vigie/cache/key"), digest[:]...))
	block, _ := aes.NewCipher(key[:])              // It takes every key of this size.
	aead, _ := cipher.NewGCMWithRandomNonce(block) // It takes every AES block.
	return sha256.Sum256(append([]byte("vigie/cache/label"), digest[:]...)), aead
}

// seal returns a record as the file holds it.
func (r record) seal() (record, error) {
	if r.Sealed != nil {
		return r, nil
	}
	label, aead := deriveSeal(r.Digest)
	content, err := cbor.Marshal(r)
	return record{Model: r.Model, Digest: label, Sealed: aead.Seal(nil, nil, content, nil)}, err
}

// OpenCache opens the cache in a folder, which is made if it is missing and must
// else be closed to other users (mode 0700) and in use by no other run. Records of
// other models are left where they are; a record that was cut off is dropped.
func OpenCache(dir, model string) (*Cache, error) {
	c := &Cache{dir: dir, model: model, have: map[[32]byte]record{}}
	switch info, err := os.Stat(dir); {
	case errors.Is(err, fs.ErrNotExist):
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, fmt.Errorf("make the cache folder: %w", err)
		}
		c.made = true
	case err != nil:
		return nil, fmt.Errorf("open the cache: %w", err)
	case !info.IsDir():
		return nil, fmt.Errorf("open the cache: %s is no folder", dir)
	case info.Mode().Perm()&0o077 != 0:
		return nil, fmt.Errorf("open the cache: %s is open to other users (mode %#o) and would hold biometric data; use a folder of its own, or chmod 700 it", dir, info.Mode().Perm())
	}
	f, err := os.OpenFile(filepath.Join(dir, cacheFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the cache: %w", err)
	}
	// Two runs would write over each other, and the first to end removes the file. Where
	// the file system knows no locks there is none.
	if errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK) {
		f.Close()
		return nil, fmt.Errorf("open the cache: another run uses %s; wait for its end, or use a folder of its own", dir)
	}
	c.file = f
	if err := c.load(); err != nil {
		f.Close()
		return nil, fmt.Errorf("read the cache: %w", err)
	}
	return c, nil
}

// load reads the records and leaves the file ready to be added to. It seals the bare records of an earlier release.
func (c *Cache) load() error {
	d := cbor.NewDecoder(bufio.NewReaderSize(c.file, 1<<20))
	whole := 0
	var rewrite []record // from the first bare record on
	for {
		var r record
		if err := d.Decode(&r); err != nil {
			if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return fmt.Errorf("%s is damaged after %d bytes; remove it: %w", cacheFile, whole, err)
			}
			break
		}
		if r.Sealed != nil && rewrite == nil {
			whole = d.NumBytesRead()
		} else {
			rewrite = append(rewrite, r)
		}
		sealed, err := r.seal()
		if err != nil {
			return err
		}
		if r.Model == c.model {
			c.have[sealed.Digest] = sealed
		}
	}
	if err := c.file.Truncate(int64(whole)); err != nil {
		return err
	}
	_, err := c.file.Seek(int64(whole), io.SeekStart)
	for _, r := range rewrite {
		err = cmp.Or(err, c.write(r))
	}
	return err
}

// get gives the record of a photo. A damaged one counts as missing.
func (c *Cache) get(digest [32]byte) (r record, _ bool) {
	if c == nil {
		return r, false
	}
	label, aead := deriveSeal(digest)
	c.mu.Lock()
	defer c.mu.Unlock()
	content, err := aead.Open(nil, nil, c.have[label].Sealed, nil)
	if err != nil || cbor.Unmarshal(content, &r) != nil {
		return record{}, false
	}
	c.hits++
	return r, true
}

// put adds a record.
func (c *Cache) put(r record) error {
	if c == nil {
		return nil
	}
	r.Model = c.model
	return c.write(r)
}

func (c *Cache) write(r record) error {
	sealed, errSeal := r.seal()
	b, err := cbor.Marshal(sealed)
	if err := errors.Join(errSeal, err); err != nil {
		return fmt.Errorf("encode a template for the cache: %w", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := c.file.Write(b); err != nil {
		return fmt.Errorf("write the cache: %w", plain(err))
	}
	return nil
}

// Hits is how many photos were found in the cache.
func (c *Cache) Hits() int {
	if c == nil {
		return 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hits
}

// Close ends the cache. Unless it is kept, its file is removed, and its folder
// where OpenCache made it and nothing else is in it.
func (c *Cache) Close(keep bool) error {
	if c == nil {
		return nil
	}
	if keep {
		return c.file.Close()
	}
	err := errors.Join(os.Remove(filepath.Join(c.dir, cacheFile)), c.file.Close())
	if c.made {
		err = errors.Join(err, os.Remove(c.dir))
	}
	return err
}

// extract makes the templates of a photo, or takes them from the cache. With
// probeOnly, the reference template is not made. A photo that the pipeline refuses
// is a result.
func extract(ctx context.Context, engine Engine, cache *Cache, photo []byte, probeOnly bool) (PhotoResult, []watchlist.StageTime, error) {
	digest := sha256.Sum256(photo)
	if r, ok := cache.get(digest); ok && (probeOnly || r.Reference != nil || r.Refused != "") {
		return PhotoResult{Template: r.Reference, Probe: r.Probe, Quality: r.Quality, Refused: r.Refused}, r.Stages, nil
	}
	var (
		sample    watchlist.FaceSample
		reference []float32
		stages    []watchlist.StageTime
		err       error
	)
	if probeOnly {
		sample, stages, err = engine.Extract(ctx, watchlist.Photo{Bytes: photo})
	} else {
		sample, reference, stages, err = engine.Both(ctx, watchlist.Photo{Bytes: photo})
	}
	if ctx.Err() != nil {
		return PhotoResult{}, nil, ctx.Err()
	}
	res := PhotoResult{Template: reference, Probe: sample.Template, Quality: sample.Quality}
	if err != nil {
		code := refusal(err)
		if code == "" {
			return PhotoResult{}, nil, err
		}
		res, stages = PhotoResult{Refused: code}, nil
	}
	return res, stages, cache.put(record{Digest: digest, Reference: res.Template, Probe: res.Probe, Quality: res.Quality, Refused: res.Refused, Stages: stages})
}

// refusal is the code by which the pipeline refused a photo, "" for none and for faults
// of the engine.
func refusal(err error) string {
	var refused *watchlist.FaceError
	if !errors.As(err, &refused) || refused.Code == watchlist.FaceEngineAbsent || refused.Code == watchlist.FaceEngineOverload {
		return ""
	}
	return refused.Code
}
