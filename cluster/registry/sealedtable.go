package registry

import (
	"iter"

	bolt "go.etcd.io/bbolt"
)

// table holds the sealed records of one bucket by their file keys, in the file or in a draft.
type table interface {
	// Get returns nil for a key that is absent.
	Get(key []byte) []byte
	Put(key, sealed []byte) error
	Delete(key []byte) error
	Cursor() cursor
	// WalkBackward iterates over the keys before one, from the last to the first.
	WalkBackward(before []byte) iter.Seq2[[]byte, []byte]
}

// cursor moves forward through a table. The key is nil behind the last record.
type cursor interface {
	First() (key, sealed []byte)
	Seek(from []byte) (key, sealed []byte)
	Next() (key, sealed []byte)
}

// fileTable is a bucket of the file.
type fileTable struct{ *bolt.Bucket }

func (t fileTable) Cursor() cursor { return t.Bucket.Cursor() }

func (t fileTable) WalkBackward(before []byte) iter.Seq2[[]byte, []byte] {
	return walkBackward(t.Bucket, before)
}

// table returns the records of a bucket, or nil if the file has not reached the bucket's format.
func (v *View) table(b bucket) table {
	stored := v.findBucket(b)
	if v.overlay != nil {
		return v.overlay.cover(b, stored)
	}
	if stored == nil {
		return nil
	}
	return fileTable{stored}
}

// findBucket returns a bucket of the file, or nil. bbolt remembers the buckets of a transaction that writes. One that only reads would
// look its bucket up again for each record.
func (v *View) findBucket(b bucket) *bolt.Bucket {
	if v.lastBucket == nil || v.lastBucketName != b.name || v.tx.Writable() {
		v.lastBucket, v.lastBucketName = v.tx.Bucket([]byte(b.name)), b.name
	}
	return v.lastBucket
}

// openTable is table for a write. It raises the file's format if the bucket needs that.
func (t *Tx) openTable(b bucket) (table, error) {
	if t.overlay != nil {
		return t.table(b), nil
	}
	stored, err := openForWriting(t.tx, b)
	if err != nil {
		return nil, err
	}
	stored.FillPercent = b.fill()
	return fileTable{stored}, nil
}
