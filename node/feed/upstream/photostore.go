package upstream

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"vigie/cluster/registry"
	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// ErrPhotoDamaged tells that a copy's seal does not open.
var ErrPhotoDamaged = errors.New("the small copy of a photo is damaged")

// PhotoKey names the copy of one photo of one entry.
type PhotoKey struct {
	Entry watchlist.EntryID
	Photo watchlist.BlobID
}

func (k PhotoKey) isValid() bool    { return k.Entry.Valid() && k.Photo.Valid() }
func (k PhotoKey) fileName() string { return string(k.Entry) + "_" + string(k.Photo) }

// label ties a sealed copy to its name, so that no file can stand in for another person's.
func (k PhotoKey) label() []byte { return []byte("vigie/photo-copy/1/" + k.fileName()) }

// PhotoStore holds one sealed file for each copy, in a folder that need not exist. It is safe for concurrent use.
type PhotoStore struct {
	Dir    string
	Sealer registry.Sealer

	// writing keeps Reseal from missing a copy that is being stored, and from bringing back one that is being erased.
	writing sync.Mutex
}

func (s *PhotoStore) path(k PhotoKey) string { return filepath.Join(s.Dir, k.fileName()) }

// Read returns a copy as a JPEG. The error wraps fs.ErrNotExist or ErrDamaged where that is the cause.
func (s *PhotoStore) Read(k PhotoKey) ([]byte, error) {
	if !k.isValid() {
		return nil, fs.ErrNotExist
	}
	sealed, err := os.ReadFile(s.path(k))
	if err != nil {
		return nil, err
	}
	photo, err := s.Sealer.Open(sealed, k.label())
	if err != nil {
		return nil, ErrPhotoDamaged
	}
	return photo, nil
}

// List returns the copies on the disk, and the names of other files, such as those of an interrupted write.
func (s *PhotoStore) List() (keys []PhotoKey, others []string, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	files, err := os.ReadDir(s.Dir)
	for _, f := range files {
		entry, photo, _ := strings.Cut(f.Name(), "_")
		if k := (PhotoKey{watchlist.EntryID(entry), watchlist.BlobID(photo)}); k.isValid() {
			keys = append(keys, k)
		} else {
			others = append(others, f.Name())
		}
	}
	return keys, others, wait.Ignore(err, fs.ErrNotExist)
}

func (s *PhotoStore) put(k PhotoKey, photo []byte) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return err
	}
	return s.write(k, photo)
}

func (s *PhotoStore) write(k PhotoKey, photo []byte) error {
	sealed, err := s.Sealer.Seal(photo, k.label())
	if err != nil {
		return err
	}
	return durable.WriteFile(s.path(k), sealed, 0o600)
}

func (s *PhotoStore) erase(fileName string) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return os.RemoveAll(filepath.Join(s.Dir, fileName))
}

// Reseal seals every copy under the current key.
func (s *PhotoStore) Reseal(ctx context.Context) error {
	keys, _, err := s.List()
	if err != nil {
		return err
	}
	for _, k := range keys {
		if err := errors.Join(s.resealCopy(k), ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

func (s *PhotoStore) resealCopy(k PhotoKey) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	photo, err := s.Read(k)
	switch {
	case errors.Is(err, ErrPhotoDamaged):
		return nil // The keeper replaces it.
	case err != nil:
		return wait.Ignore(err, fs.ErrNotExist)
	}
	return s.write(k, photo)
}
