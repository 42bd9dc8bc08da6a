package registry

import (
	"bytes"
	"iter"

	bolt "go.etcd.io/bbolt"
)

// walkBackward iterates over the keys before one, with their values, from the last to the first.
//
// Use it instead of a cursor's Prev and Last. In bbolt v1.5.0, Prev returns nil at a page that the transaction has emptied, and Last
// never returns if all pages are. Pages differ between nodes, so their states would too.
func walkBackward(b *bolt.Bucket, before []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		c := b.Cursor()
		first, _ := c.First()
		if first == nil || bytes.Compare(first, before) >= 0 {
			return
		}
		step := c.Prev
		if next, _ := c.Seek(before); next == nil {
			step = c.Last
		}
		for key, value := step(); ; key, value = c.Prev() {
			if key != nil && (!yield(key, value) || bytes.Equal(key, first)) {
				return
			}
		}
	}
}
