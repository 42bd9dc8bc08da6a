package registry

import (
	"bytes"
	"encoding/binary"
	"errors"

	"vigie/watchlist"
)

// Cases lists all cases, by id.
func (s *Store) Cases() ([]watchlist.Case, error) {
	return read(s, (*View).Cases)
}

// Cases lists all cases, by id.
func (v *View) Cases() ([]watchlist.Case, error) { return allAs[watchlist.Case](v, bucketCases) }

// Case gives one, or watchlist.ErrNotFound.
func (s *Store) Case(id watchlist.CaseID) (watchlist.Case, error) {
	return read(s, func(v *View) (watchlist.Case, error) { return v.Case(id) })
}

// Case gives one, or watchlist.ErrNotFound.
func (v *View) Case(id watchlist.CaseID) (watchlist.Case, error) {
	return getAs[watchlist.Case](v, bucketCases, []byte(id))
}

// PutCase stores a case under its id.
func (t *Tx) PutCase(c watchlist.Case) error { return t.putAs(bucketCases, []byte(c.ID), c) }

// DropCase deletes a case; there must be one.
func (t *Tx) DropCase(id watchlist.CaseID) error { return t.drop(bucketCases, []byte(id)) }

// Canaries lists the entries that nobody has business with.
func (s *Store) Canaries() ([]watchlist.Canary, error) {
	return read(s, func(v *View) ([]watchlist.Canary, error) { return allAs[watchlist.Canary](v, bucketCanaries) })
}

// Canary returns the mark on an entry, or watchlist.ErrNotFound.
func (v *View) Canary(id watchlist.EntryID) (watchlist.Canary, error) {
	return getAs[watchlist.Canary](v, bucketCanaries, []byte(id))
}

// PutCanary marks an entry.
func (t *Tx) PutCanary(c watchlist.Canary) error { return t.putAs(bucketCanaries, []byte(c.Entry), c) }

// DropCanary marks an entry no more; it may not have been.
func (t *Tx) DropCanary(id watchlist.EntryID) error { return t.dropAny(bucketCanaries, []byte(id)) }

// ExhibitKey names what is kept of one revision of an entry.
func ExhibitKey(id watchlist.EntryID, revision uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte(string(id)+"/"), revision)
}

// Exhibit gives what is kept of an earlier revision of an entry, or watchlist.ErrNotFound.
func (s *Store) Exhibit(id watchlist.EntryID, revision uint64) (watchlist.Exhibit, error) {
	return read(s, func(v *View) (watchlist.Exhibit, error) { return v.ExhibitAt(ExhibitKey(id, revision)) })
}

// ExhibitAt is Exhibit for the key of a queue line.
func (v *View) ExhibitAt(key []byte) (watchlist.Exhibit, error) {
	return getAs[watchlist.Exhibit](v, bucketExhibits, key)
}

// KeepExhibit has the present revision of an entry kept until a time at least, also when
// the entry is changed. key, for the expiry queue, is nil when nothing had to be written.
func (t *Tx) KeepExhibit(id watchlist.EntryID, revision uint64, until int64) (key []byte, err error) {
	key = ExhibitKey(id, revision)
	x, err := getOr(&t.View, bucketExhibits, key, watchlist.Exhibit{ID: id, Revision: revision})
	if err != nil || x.Until >= until {
		return nil, err
	}
	x.Until = until
	return key, t.putAs(bucketExhibits, key, x)
}

// preserve fills the exhibit of an entry that is about to be written over, if there is one
// for its present revision. A court sees photos; templates are not kept for it.
func (t *Tx) preserve(id watchlist.EntryID) error {
	if !t.has(bucketExhibits, []byte(string(id)+"/")) {
		return nil
	}
	old, err := t.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	key := ExhibitKey(id, old.Revision)
	r, found, err := t.get(bucketExhibits, key)
	if err != nil || !found {
		return err
	}
	x, err := decodeAs[watchlist.Exhibit](bucketExhibits, r)
	if err != nil {
		return err
	}
	x.Entry = old.Clone()
	for i := range x.Entry.Faces {
		x.Entry.Faces[i].Template = nil
	}
	return t.putAs(bucketExhibits, key, x)
}

// has tells whether a bucket holds a key that begins with a prefix.
func (v *View) has(b bucket, prefix []byte) bool {
	bb := v.table(b)
	if bb == nil {
		return false
	}
	k, _ := bb.Cursor().Seek(prefix)
	return bytes.HasPrefix(k, prefix)
}

// DropExhibit deletes an exhibit by the key of its queue line.
func (t *Tx) DropExhibit(key []byte) error { return t.drop(bucketExhibits, key) }
