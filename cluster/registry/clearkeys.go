package registry

import (
	"encoding/binary"
	"errors"
	"syscall"

	bolt "go.etcd.io/bbolt"
)

// findClearKeys names the buckets that hold records from before their keys were hidden, in a file of the given format.
func findClearKeys(tx *bolt.Tx, format uint16) map[string]bool {
	found := map[string]bool{}
	for _, b := range buckets() {
		if format < b.since || format >= b.hiddenSince {
			continue
		}
		if first, _ := tx.Bucket([]byte(b.name)).Cursor().First(); first != nil {
			found[b.name] = true
		}
	}
	return found
}

// hidesKeys reports whether the keys of a bucket are hidden in this file.
func (g *generation) hidesKeys(b bucket) bool { return b.hidden && !g.clearKeys[b.name] }

// hideClearKeys stores the records of the buckets in clearKeys again, under hidden keys. If it fails, g must not be used.
func (g *generation) hideClearKeys(tx *bolt.Tx) error {
	for _, b := range buckets() {
		if !g.clearKeys[b.name] {
			continue
		}
		if err := g.hideKeysOf(tx, b); err != nil {
			return err
		}
	}
	return tx.Bucket(metaBucket).SetSequence(0)
}

func (g *generation) hideKeysOf(tx *bolt.Tx, b bucket) error {
	// The records stay the same, so the state that this transaction adds up is not stored.
	t := &Tx{View: View{tx: tx, g: g}}
	var records []Record
	for r, err := range t.scan(b, nil) {
		if err != nil {
			return err
		}
		records = append(records, r)
	}
	if err := tx.DeleteBucket([]byte(b.name)); err != nil {
		return err
	}
	delete(g.clearKeys, b.name)
	for _, r := range records {
		if err := t.put(b, r.Key, r.Value); err != nil {
			return err
		}
	}
	return nil
}

// A file of format firstClearFormat or later may have clear keys in its free pages, also after they were hidden or deleted, unless
// the sequence of its meta bucket is neverClear. Earlier releases ignore that number.
const (
	firstClearFormat = 20
	neverClear       = 1
)

// shedClearKeys writes a file anew that may have clear keys in its free pages. Without room it leaves that to the next start.
func (s *Store) shedClearKeys() (err error) {
	v, err := s.View()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	meta := v.tx.Bucket(metaBucket)
	if meta.Sequence() == neverClear || binary.BigEndian.Uint16(meta.Get(metaFormat)) < firstClearFormat {
		return nil
	}
	err = s.Replace(func(add func(Record) error) (State, error) {
		for r, err := range v.Records() {
			if err == nil {
				err = add(r)
			}
			if err != nil {
				return State{}, err
			}
		}
		return v.State(), nil
	})
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return nil
	}
	return err
}
