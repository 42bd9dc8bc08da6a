package registry

import (
	"iter"
)

// Reader is what tables are read from: a Store, which shows its present state at each read, a View or a Tx.
type Reader interface {
	// enter returns the view to read, and leave ends that read.
	enter() (*View, error)
	leave(*View) error
}

func (s *Store) enter() (*View, error) { return s.begin() }
func (*Store) leave(v *View) error     { return v.Close() }
func (v *View) enter() (*View, error)  { return v, nil }
func (*View) leave(*View) error        { return nil }

// Key is the type of a table's keys. A key is stored as its bytes.
type Key interface{ ~string | ~[]byte }

// Records reads a bucket whose records are all of one type, and tell their own keys. Lists are in the order of the keys.
type Records[K Key, V any] struct {
	bucket
	keyOf func(V) K
}

// Table is Records that a transaction may write as they are. Where a write must change more, a method of Tx makes it.
type Table[K Key, V any] struct{ *Records[K, V] }

func newRecords[K Key, V any](b bucket, keyOf func(V) K) *Records[K, V] {
	return &Records[K, V]{b, keyOf}
}

func newTable[K Key, V any](b bucket, keyOf func(V) K) Table[K, V] {
	return Table[K, V]{newRecords(b, keyOf)}
}

// Get returns the record with a key, or watchlist.ErrNotFound.
func (t *Records[K, V]) Get(r Reader, key K) (V, error) {
	return read(r, func(v *View) (V, error) { return getAs[V](v, t.bucket, []byte(key)) })
}

// GetOr is Get for a record that may be absent, in which case it returns fallback.
func (t *Records[K, V]) GetOr(r Reader, key K, fallback V) (V, error) {
	return read(r, func(v *View) (V, error) { return getOr(v, t.bucket, []byte(key), fallback) })
}

// GetOrZero is GetOr with the zero value.
func (t *Records[K, V]) GetOrZero(r Reader, key K) (V, error) { return t.GetOr(r, key, *new(V)) }

// Has reports whether there is a record with a key.
func (t *Records[K, V]) Has(r Reader, key K) (bool, error) {
	return read(r, func(v *View) (bool, error) {
		_, found, err := v.get(t.bucket, []byte(key))
		return found, err
	})
}

// IsEmpty reports whether there is no record at all.
func (t *Records[K, V]) IsEmpty(v *View) bool {
	stored := v.table(t.bucket)
	if stored == nil {
		return true
	}
	key, _ := stored.Cursor().First()
	return key == nil
}

// List returns all records.
func (t *Records[K, V]) List(r Reader) ([]V, error) { return t.ListPrefix(r, "") }

// ListPrefix returns the records whose keys begin with a prefix.
func (t *Records[K, V]) ListPrefix(r Reader, prefix string) ([]V, error) {
	return read(r, func(v *View) ([]V, error) { return allWithPrefix[V](v, t.bucket, []byte(prefix)) })
}

// Each iterates over the records without holding them all in memory. It stops after an error. If the bucket hides its keys, the
// order differs between nodes.
func (t *Records[K, V]) Each(v *View) iter.Seq2[V, error] { return scanAs[V](v, t.bucket, nil, nil) }

func (t *Records[K, V]) put(tx *Tx, x V) error { return tx.putAs(t.bucket, []byte(t.keyOf(x)), x) }

// decode implements keyedBucket.
func (t *Records[K, V]) decode(r Record) (key []byte, err error) {
	x, err := decodeAs[V](t.bucket, r)
	return []byte(t.keyOf(x)), err
}

// Put stores a record in the place of the one with its key.
func (t Table[K, V]) Put(tx *Tx, x V) error { return t.put(tx, x) }

// Drop deletes the record with a key, if there is one.
func (t Table[K, V]) Drop(tx *Tx, key K) error { return tx.drop(t.bucket, []byte(key)) }

// Remove is Drop by the key of x.
func (t Table[K, V]) Remove(tx *Tx, x V) error { return t.Drop(tx, t.keyOf(x)) }

// Grouped is a Table whose keys begin with the id of a group and a slash, so that the records of a group lie together.
type Grouped[G ~string, V any] struct{ Table[[]byte, V] }

func newGrouped[G ~string, V any](b bucket, keyOf func(V) []byte) Grouped[G, V] {
	return Grouped[G, V]{newTable(b, keyOf)}
}

// ListOf returns the records of a group.
func (t Grouped[G, V]) ListOf(r Reader, group G) ([]V, error) {
	return t.ListPrefix(r, string(group)+"/")
}

// Select is ListOf for a filter, in which "" stands for all groups.
func (t Grouped[G, V]) Select(r Reader, group G) ([]V, error) {
	if group == "" {
		return t.List(r)
	}
	return t.ListOf(r, group)
}

// Single is a record of which there is at most one.
type Single[V any] struct {
	bucket bucket
	key    []byte
	// fallback is nil unless an absent record has a meaning.
	fallback *V
}

// Get returns the record. Without one it returns the fallback that the declaration gives, or else watchlist.ErrNotFound.
func (s *Single[V]) Get(r Reader) (V, error) {
	return read(r, func(v *View) (V, error) {
		if s.fallback != nil {
			return getOr(v, s.bucket, s.key, *s.fallback)
		}
		return getAs[V](v, s.bucket, s.key)
	})
}

// Put replaces the record.
func (s *Single[V]) Put(tx *Tx, x V) error { return tx.putAs(s.bucket, s.key, x) }
