package registry

import (
	"errors"
	"path/filepath"
	"testing"

	bolt "go.etcd.io/bbolt"
)

func TestWalkBackwardPassesEmptiedPages(t *testing.T) {
	f := &listFile{T: t}
	db, err := bolt.Open(filepath.Join(t.TempDir(), "r.db"), 0o600, nil)
	f.must(err)
	defer db.Close()
	f.must(db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucket(metaBucket)
		for key := range byte(30) {
			err = errors.Join(err, b.Put([]byte{key}, make([]byte, 1000)))
		}
		return err
	}))
	for _, gone := range [][2]byte{{0, 10}, {10, 20}, {20, 30}, {0, 30}} {
		tx, err := db.Begin(true)
		f.must(err)
		for key := gone[0]; key < gone[1]; key++ {
			f.must(tx.Bucket(metaBucket).Delete([]byte{key}))
		}
		for before := range byte(31) {
			want := before - min(before, gone[1]) + min(before, gone[0])
			var got byte
			for range walkBackward(tx.Bucket(metaBucket), []byte{before}) {
				got++
			}
			if got != want {
				t.Errorf("without %v: %d keys before %d, want %d", gone, got, before, want)
			}
		}
		f.must(tx.Rollback())
	}
}
