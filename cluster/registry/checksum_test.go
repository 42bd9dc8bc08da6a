package registry_test

import (
	"bytes"
	"errors"
	"path/filepath"
	"sync/atomic"
	"testing"

	bolt "go.etcd.io/bbolt"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

const checkedEntries = 20

// countingSealer counts the values that are opened.
type countingSealer struct {
	registry.Sealer
	opened atomic.Int64
}

func (c *countingSealer) Open(sealed, ad []byte) ([]byte, error) {
	c.opened.Add(1)
	return c.Sealer.Open(sealed, ad)
}

// checkedFile is the file of a registry that has a checksum.
type checkedFile struct {
	*testing.T
	path string
	key  *countingSealer
}

func newCheckedFile(t *testing.T) checkedFile {
	f := checkedFile{t, filepath.Join(t.TempDir(), "r.db"), &countingSealer{Sealer: newKey(t)}}
	f.use(func(s *registry.Store) error { return s.Check(t.Context()) })
	f.write(1, func(tx *registry.Tx) error {
		errs := []error{tx.PutUser(watchlist.User{ID: "u1", Login: "first"}), registry.APIKeys.Put(tx, watchlist.APIKey{ID: "k1"})}
		for i := range checkedEntries {
			errs = append(errs, tx.PutEntry(entry(i)))
		}
		return errors.Join(errs...)
	})
	return f
}

func (f checkedFile) use(fn func(*registry.Store) error) {
	f.Helper()
	s := open(f, f.path, f.key)
	must(f, errors.Join(fn(s), s.Close()))
}

func (f checkedFile) write(index uint64, fn func(*registry.Tx) error) {
	f.Helper()
	f.use(func(s *registry.Store) error { return s.Update(index, 1, fn) })
}

func (f checkedFile) read(bucket, key string) (value []byte) {
	edit(f, f.path, func(tx *bolt.Tx) error {
		value = bytes.Clone(tx.Bucket([]byte(bucket)).Get([]byte(key)))
		return nil
	})
	return value
}

// plant writes a value past the registry, or removes it if it is nil.
func (f checkedFile) plant(bucket, key string, value []byte) {
	edit(f, f.path, func(tx *bolt.Tx) error {
		if value == nil {
			return tx.Bucket([]byte(bucket)).Delete([]byte(key))
		}
		return tx.Bucket([]byte(bucket)).Put([]byte(key), value)
	})
}

// isCheckQuick checks a sound file, and tells whether its entries stayed sealed.
func (f checkedFile) isCheckQuick() bool {
	f.Helper()
	f.key.opened.Store(0)
	f.use(func(s *registry.Store) error { return s.Check(f.Context()) })
	return f.key.opened.Load() < checkedEntries
}

func changeEntry(tx *registry.Tx) error {
	e := entry(1)
	e.Facts = "changed"
	return tx.PutEntry(e)
}

func TestChecksumFollowsWrites(t *testing.T) {
	f := newCheckedFile(t)
	f.write(2, func(tx *registry.Tx) error {
		renamed := watchlist.User{ID: "u1", Login: "second"}
		return errors.Join(changeEntry(tx), tx.PutUser(renamed), registry.APIKeys.Drop(tx, "k1"), registry.APIKeys.Drop(tx, "none"))
	})
	if !f.isCheckQuick() {
		t.Error("the records were opened after changes")
	}

	copied := checkedFile{t, filepath.Join(t.TempDir(), "copy.db"), f.key}
	f.use(func(s *registry.Store) error {
		view, err := s.View()
		if err != nil {
			return err
		}
		copied.use(func(to *registry.Store) error {
			return to.Replace(func(add func(registry.Record) error) (registry.State, error) {
				var errs []error
				for r, err := range view.Records() {
					errs = append(errs, err, add(r))
				}
				return view.State(), errors.Join(errs...)
			})
		})
		return view.Close()
	})
	if !copied.isCheckQuick() {
		t.Error("the records were opened after a restore")
	}
}

func TestSoundFileGetsNewChecksum(t *testing.T) {
	for name, outdate := range map[string]func(f checkedFile){
		"of an earlier release": func(f checkedFile) {
			f.plant("meta", "checksum", nil)
			f.write(2, changeEntry)
		},
		"with a damaged checksum": func(f checkedFile) { f.plant("meta", "checksum", []byte("damaged")) },
		"under a new key": func(f checkedFile) {
			f.use(func(s *registry.Store) error {
				return s.Reseal(f.Context(), func([]byte) bool { return false }, func(int) {})
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCheckedFile(t)
			outdate(f)
			if f.isCheckQuick() {
				t.Error("the first check opened no records")
			}
			if !f.isCheckQuick() {
				t.Error("the second check opened the records again")
			}
		})
	}
}

func TestCheckFindsDamage(t *testing.T) {
	const id = "SEN-00001"
	for name, damage := range map[string]func(f checkedFile){
		"a missing record": func(f checkedFile) { f.plant("entries", id, nil) },
		"a flipped bit": func(f checkedFile) {
			value := f.read("entries", id)
			value[len(value)/2] ^= 1
			f.plant("entries", id, value)
		},
		"a flipped bit in a login": func(f checkedFile) {
			edit(f, f.path, func(tx *bolt.Tx) error {
				logins := tx.Bucket([]byte("logins"))
				key, stored := logins.Cursor().First()
				value := bytes.Clone(stored)
				value[len(value)/2] ^= 1
				return logins.Put(key, value)
			})
		},
		"a bucket of an unknown name": func(f checkedFile) {
			edit(f, f.path, func(tx *bolt.Tx) error {
				_, err := tx.CreateBucket([]byte("toucheD"))
				return err
			})
		},
		"exchanged records": func(f checkedFile) {
			first, second := f.read("entries", id), f.read("entries", "SEN-00002")
			f.plant("entries", id, second)
			f.plant("entries", "SEN-00002", first)
		},
		"a lost write": func(f checkedFile) {
			before := f.read("entries", id)
			f.write(2, changeEntry)
			f.plant("entries", id, before)
		},
		"a lost write of a release that keeps no checksum": func(f checkedFile) {
			before, checksum := f.read("entries", id), f.read("meta", "checksum")
			f.write(2, changeEntry)
			f.plant("entries", id, before)
			f.plant("meta", "checksum", checksum)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCheckedFile(t)
			damage(f)
			for range 2 {
				f.use(func(s *registry.Store) error {
					if err := s.Check(t.Context()); !errors.Is(err, registry.ErrCorrupt) {
						t.Errorf("check: %v", err)
					}
					return nil
				})
			}
		})
	}
}
