package registry

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	bolt "go.etcd.io/bbolt"
)

// A flipped bit in a branch page leaves every record in its place, where no search may find it.
func TestNoFlipHidesARecordFromSearches(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path, name := filepath.Join(t.TempDir(), "db"), []byte("b")
	makeKey := func(i int) []byte { return fmt.Appendf(nil, "key%02d", i) }
	db, err := bolt.Open(path, 0o600, nil)
	must(err)
	must(db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucket(name)
		for i := range 30 {
			err = errors.Join(err, b.Put(makeKey(i), make([]byte, 300)))
		}
		return err
	}))
	var branch int
	must(db.View(func(tx *bolt.Tx) error {
		branch = int(tx.Bucket(name).Root()) * os.Getpagesize()
		return nil
	}))
	must(db.Close())
	_, _, err = WalkPages(path)
	must(err)
	data, err := os.ReadFile(path)
	must(err)
	for at := branch; at < branch+200; at++ {
		data[at] ^= 4
		must(os.WriteFile(path, data, 0o600))
		data[at] ^= 4
		if _, _, err := WalkPages(path); errors.Is(err, ErrPages) {
			continue
		}
		db, err := bolt.Open(path, 0, &bolt.Options{ReadOnly: true})
		must(err)
		must(db.View(func(tx *bolt.Tx) error {
			for i := range 30 {
				if tx.Bucket(name).Get(makeKey(i)) == nil {
					t.Errorf("byte %d hides record %d", at-branch, i)
				}
			}
			return nil
		}))
		must(db.Close())
	}
}
