package registry

import (
	"bytes"
	"iter"

	"github.com/tidwall/btree"
	bolt "go.etcd.io/bbolt"
)

// overlay holds the writes of a draft in memory.
type overlay struct {
	// written has the sealed values by bucket and file key. A nil value stands for a record that is deleted.
	written map[string]*btree.Map[string, []byte]
	// bytes adds up the keys and values that were written, also those that were replaced since.
	bytes int
}

// cover returns a bucket as the draft has it. stored is nil if the file lacks the bucket.
func (o *overlay) cover(b bucket, stored *bolt.Bucket) *overlayTable {
	if o.written[b.name] == nil {
		o.written[b.name] = &btree.Map[string, []byte]{}
	}
	return &overlayTable{stored: stored, written: o.written[b.name], bytes: &o.bytes}
}

// overlayTable is a bucket of the file with a draft's writes over it.
type overlayTable struct {
	stored  *bolt.Bucket
	written *btree.Map[string, []byte]
	bytes   *int
}

func (t *overlayTable) Get(key []byte) []byte {
	if sealed, isWritten := t.written.Get(string(key)); isWritten || t.stored == nil {
		return sealed
	}
	return t.stored.Get(key)
}

func (t *overlayTable) Put(key, sealed []byte) error {
	t.written.Set(string(key), sealed)
	*t.bytes += len(key) + len(sealed)
	return nil
}

func (t *overlayTable) Delete(key []byte) error { return t.Put(key, nil) }

func (t *overlayTable) Cursor() cursor { return &overlayCursor{table: t} }

func (t *overlayTable) WalkBackward(before []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, sealed []byte) bool) {
		for key := t.findKeyBefore(before); key != nil; key = t.findKeyBefore(key) {
			if sealed := t.Get(key); sealed != nil && !yield(key, sealed) {
				return
			}
		}
	}
}

// findKeyBefore returns the last stored or written key before one, or nil. Its record may be deleted.
func (t *overlayTable) findKeyBefore(before []byte) (key []byte) {
	if t.stored != nil {
		for key = range walkBackward(t.stored, before) {
			break
		}
	}
	t.written.Descend(string(before), func(written string, _ []byte) bool {
		if written == string(before) {
			return true
		}
		if written > string(key) {
			key = []byte(written)
		}
		return false
	})
	return key
}

// findKeyFrom returns the first stored or written key that is not before one, or nil. Its record may be deleted.
func (t *overlayTable) findKeyFrom(from []byte) (key []byte) {
	if t.stored != nil {
		key, _ = t.stored.Cursor().Seek(from)
	}
	t.written.Ascend(string(from), func(written string, _ []byte) bool {
		if key == nil || written < string(key) {
			key = []byte(written)
		}
		return false
	})
	return key
}

// overlayCursor keeps only its key, so that the table may be written while it is walked.
type overlayCursor struct {
	table *overlayTable
	key   []byte
}

func (c *overlayCursor) First() (key, sealed []byte) { return c.Seek(nil) }

func (c *overlayCursor) Next() (key, sealed []byte) {
	if c.key == nil {
		return nil, nil
	}
	return c.Seek(append(bytes.Clone(c.key), 0))
}

func (c *overlayCursor) Seek(from []byte) (key, sealed []byte) {
	for c.key = c.table.findKeyFrom(from); c.key != nil; c.key = c.table.findKeyFrom(append(bytes.Clone(c.key), 0)) {
		if sealed := c.table.Get(c.key); sealed != nil {
			return c.key, sealed
		}
	}
	return nil, nil
}
