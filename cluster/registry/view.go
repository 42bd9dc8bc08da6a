package registry

import (
	"bytes"
	"errors"
	"iter"
	"slices"

	bolt "go.etcd.io/bbolt"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// View is the registry at one moment: what it shows does not change while
// commands go on being applied. It holds disk space back until it is closed and
// is for one goroutine at a time. Taking one costs the same at any size.
type View struct {
	tx    *bolt.Tx
	g     *generation
	state State
	store *Store // nil in a transaction
	// absent holds the file key of the last record that was looked for and not found,
	// by bucket, where a transaction writes it next; nil in a view that only reads.
	absent map[string][]byte
	doubts chan<- struct{} // see Store.Doubts; may be nil
	// overlay holds the writes of a draft, and is nil in any other view.
	overlay *overlay
	// lastBucket and its name belong to findBucket.
	lastBucket     *bolt.Bucket
	lastBucketName string
}

// View takes a view of the present state. The caller must close it.
func (s *Store) View() (*View, error) {
	v, err := s.begin()
	if err != nil {
		return nil, err
	}
	if v.state, err = v.g.getState(v.tx); err != nil {
		return nil, errors.Join(err, v.Close())
	}
	return v, nil
}

// begin is View without the state.
func (s *Store) begin() (*View, error) {
	g, err := s.acquire()
	if err != nil {
		return nil, err
	}
	tx, err := g.db.Begin(false)
	if err != nil {
		return nil, errors.Join(err, g.release())
	}
	return &View{tx: tx, g: g, store: s, doubts: s.doubts}, nil
}

// Close ends the view. It may be called once.
func (v *View) Close() error {
	return errors.Join(v.tx.Rollback(), v.g.release())
}

// State is where the store stood when the view was taken.
func (v *View) State() State { return v.state }

// Records iterates over all replicated records in plain, bucket by bucket. The
// order within a bucket differs between nodes. Values are the caller's.
func (v *View) Records() iter.Seq2[Record, error] {
	return v.scanBuckets(func(b bucket) bool { return !b.derived })
}

// scanBuckets iterates over the buckets that are wanted. It stops after an error.
func (v *View) scanBuckets(isWanted func(bucket) bool) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for _, b := range buckets() {
			if !isWanted(b) {
				continue
			}
			for r, err := range v.scan(b, nil) {
				if !yield(r, err) || err != nil {
					return
				}
			}
		}
	}
}

// scan iterates over one bucket in the order of the file's keys, from the first
// key that is not before from. It stops after an error.
func (v *View) scan(b bucket, from []byte) iter.Seq2[Record, error] {
	return v.scanWithin(b, nil, from)
}

// scanPrefix is scan for the keys that begin with a prefix.
func (v *View) scanPrefix(b bucket, prefix []byte) iter.Seq2[Record, error] {
	return v.scanWithin(b, prefix, prefix)
}

// scanWithin is scan for as long as the keys begin with a prefix.
func (v *View) scanWithin(b bucket, prefix, from []byte) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		bb := v.table(b)
		if bb == nil {
			return // of a format that the file has not reached
		}
		c := bb.Cursor()
		for k, sealed := c.Seek(from); k != nil && bytes.HasPrefix(k, prefix); k, sealed = c.Next() {
			v.noteScanned(sealed)
			r, err := v.open(b, k, sealed)
			if !yield(r, err) || err != nil {
				return
			}
		}
	}
}

// open turns a stored value into its record.
func (v *View) open(b bucket, fileKey, sealed []byte) (Record, error) {
	plain, err := v.g.sealer.Open(sealed, associated(b.name, fileKey))
	if err != nil {
		wait.Wake(v.doubts) // one is enough
		return Record{}, corrupt(b, err)
	}
	if !v.g.hidesKeys(b) {
		return Record{Bucket: b.name, Key: append([]byte(nil), fileKey...), Value: plain}, nil
	}
	key, value, ok := cutPrefixed(plain)
	if !ok {
		return Record{}, corrupt(b, errors.New("value without its key"))
	}
	return Record{Bucket: b.name, Key: key, Value: value}, nil
}

// get reads one record, or reports that there is none.
func (v *View) get(b bucket, key []byte) (Record, bool, error) {
	if len(key) == 0 {
		return Record{}, false, nil
	}
	fk, err := v.g.fileKey(b, key)
	if err != nil {
		return Record{}, false, err
	}
	bb := v.table(b)
	if bb == nil {
		return Record{}, false, nil
	}
	sealed := bb.Get(fk)
	if sealed == nil {
		if v.absent != nil {
			v.absent[b.name] = fk
		}
		return Record{}, false, nil
	}
	r, err := v.open(b, fk, sealed)
	return r, err == nil, err
}

// getAs reads and decodes one record, or gives watchlist.ErrNotFound.
func getAs[T any](v *View, b bucket, key []byte) (T, error) {
	var out T
	r, ok, err := v.get(b, key)
	if err != nil {
		return out, err
	}
	if !ok {
		return out, notFound(b)
	}
	return decodeAs[T](b, r)
}

// getOr is getAs for a record that may be absent, in which case it returns fallback.
func getOr[T any](v *View, b bucket, key []byte, fallback T) (T, error) {
	out, err := getAs[T](v, b, key)
	if errors.Is(err, watchlist.ErrNotFound) {
		return fallback, nil
	}
	return out, err
}

func decodeAs[T any](b bucket, r Record) (T, error) {
	if _, isEntry := any((*T)(nil)).(**watchlist.Entry); isEntry {
		e, err := decodeEntry(r, (*entryDecoder).readUsualField)
		return any(e).(T), err
	}
	var out T
	if err := command.Unmarshal(r.Value, &out); err != nil {
		return out, corrupt(b, err)
	}
	return out, nil
}

// allHidden is allWithPrefix for a bucket with hidden keys. Its file is in another order on each node, which no command may depend on.
func allHidden[T any](v *View, b bucket, prefix []byte) (out []T, _ error) {
	var records []Record
	for r, err := range v.scan(b, nil) {
		if err != nil {
			return nil, err
		}
		if bytes.HasPrefix(r.Key, prefix) {
			records = append(records, r)
		}
	}
	slices.SortFunc(records, func(a, b Record) int { return bytes.Compare(a.Key, b.Key) })
	return watchlist.TryMap(records, func(r Record) (T, error) { return decodeAs[T](b, r) })
}

// allWithPrefix reads and decodes the records whose keys begin with a prefix.
func allWithPrefix[T any](v *View, b bucket, prefix []byte) (out []T, err error) {
	if v.g.hidesKeys(b) {
		return allHidden[T](v, b, prefix)
	}
	for x, err := range scanAs[T](v, b, prefix, prefix) {
		if err != nil {
			return nil, err
		}
		out = append(out, x)
	}
	return out, nil
}

// scanAs is scanWithin with each record decoded.
func scanAs[T any](v *View, b bucket, prefix, from []byte) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for r, err := range v.scanWithin(b, prefix, from) {
			var x T
			if err == nil {
				x, err = decodeAs[T](b, r)
			}
			if !yield(x, err) || err != nil {
				return
			}
		}
	}
}

// keyAfter returns the smallest key that sorts after an id.
func keyAfter[ID ~string](id ID) []byte { return append([]byte(id), 0) }

// openAs opens and decodes the value under a cursor.
func openAs[T any](v *View, b bucket, fileKey, sealed []byte) (x T, err error) {
	r, err := v.open(b, fileKey, sealed)
	if err != nil {
		return x, err
	}
	return decodeAs[T](b, r)
}
