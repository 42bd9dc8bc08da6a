package registry

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"

	bolt "go.etcd.io/bbolt"
)

var must = testkit.Must

// A flipped bit in a branch page leaves every record in its place, where no search may find it.
func TestNoFlipHidesARecordFromSearches(t *testing.T) {
	path, name := filepath.Join(t.TempDir(), "db"), []byte("b")
	makeKey := func(i int) []byte { return fmt.Appendf(nil, "key%02d", i) }
	db, err := bolt.Open(path, 0o600, nil)
	must(t, err)
	must(t, db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucket(name)
		for i := range 30 {
			err = errors.Join(err, b.Put(makeKey(i), make([]byte, 300)))
		}
		return err
	}))
	var branch int
	must(t, db.View(func(tx *bolt.Tx) error {
		branch = int(tx.Bucket(name).Root()) * os.Getpagesize()
		return nil
	}))
	must(t, db.Close())
	_, _, err = WalkPages(path)
	must(t, err)
	data, err := os.ReadFile(path)
	must(t, err)
	for at := branch; at < branch+200; at++ {
		data[at] ^= 4
		must(t, os.WriteFile(path, data, 0o600))
		data[at] ^= 4
		if _, _, err := WalkPages(path); errors.Is(err, ErrPages) {
			continue
		}
		db, err := bolt.Open(path, 0, &bolt.Options{ReadOnly: true})
		must(t, err)
		must(t, db.View(func(tx *bolt.Tx) error {
			for i := range 30 {
				if tx.Bucket(name).Get(makeKey(i)) == nil {
					t.Errorf("byte %d hides record %d", at-branch, i)
				}
			}
			return nil
		}))
		must(t, db.Close())
	}
}
