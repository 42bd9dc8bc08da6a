package registry

import (
	"bytes"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"github.com/tidwall/btree"
	bolt "go.etcd.io/bbolt"
	"pgregory.net/rapid"
)

func TestAnOverlayReadsAsIfItsWritesWereStored(t *testing.T) {
	f := &listFile{T: t}
	db, err := bolt.Open(filepath.Join(t.TempDir(), "r.db"), 0o600, nil)
	f.must(err)
	defer db.Close()
	drawKey := rapid.StringMatching("[a-c]{1,3}")
	rapid.Check(t, func(t *rapid.T) {
		tx, err := db.Begin(true)
		f.must(err)
		defer func() { f.must(tx.Rollback()) }()
		want := map[string]string{}
		var stored *bolt.Bucket
		for _, key := range rapid.SliceOf(drawKey).Draw(t, "stored") {
			stored, err = tx.CreateBucketIfNotExists(metaBucket)
			f.must(err)
			f.must(stored.Put([]byte(key), []byte("stored")))
			want[key] = "stored"
		}
		records := (&overlay{written: map[string]*btree.Map[string, []byte]{}}).cover(bucketEntries, stored)
		for _, key := range rapid.SliceOf(drawKey).Draw(t, "written") {
			if rapid.Bool().Draw(t, "deletes") {
				f.must(records.Delete([]byte(key)))
				delete(want, key)
			} else {
				f.must(records.Put([]byte(key), []byte("written")))
				want[key] = "written"
			}
		}

		middle := drawKey.Draw(t, "middle")
		var got []string
		for key, value := range records.WalkBackward([]byte(middle)) {
			got = append(got, string(key)+string(value))
		}
		slices.Reverse(got)
		c := records.Cursor()
		for key, value := c.Seek([]byte(middle)); key != nil; key, value = c.Next() {
			got = append(got, string(key)+string(value))
		}
		var all []string
		for _, key := range slices.Sorted(maps.Keys(want)) {
			all = append(all, key+want[key])
		}
		if !slices.Equal(got, all) || !bytes.Equal(records.Get([]byte(middle)), []byte(want[middle])) {
			t.Fatalf("read %v, want %v", got, all)
		}
	})
}
