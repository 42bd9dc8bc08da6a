package registry

import (
	"bytes"
	"encoding/binary"

	"vigie/internal/wait"
	"vigie/watchlist"
)

// ExhibitKey names what is kept of one revision of an entry.
func ExhibitKey(id watchlist.EntryID, revision uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte(string(id)+"/"), revision)
}

// KeepExhibit has the present revision of an entry kept until a time at least, also when
// the entry is changed. key, for the expiry queue, is nil when nothing had to be written.
func (t *Tx) KeepExhibit(id watchlist.EntryID, revision uint64, until int64) (key []byte, err error) {
	key = ExhibitKey(id, revision)
	x, err := getOr(&t.View, Exhibits.bucket, key, watchlist.Exhibit{ID: id, Revision: revision})
	if err != nil || x.Until >= until {
		return nil, err
	}
	x.Until = until
	return key, t.putAs(Exhibits.bucket, key, x)
}

// preserve fills the exhibit of an entry that is about to be written over, if there is one
// for its present revision. A court sees photos; templates are not kept for it.
func (t *Tx) preserve(id watchlist.EntryID) error {
	if !t.has(Exhibits.bucket, []byte(string(id)+"/")) {
		return nil
	}
	old, err := t.Entry(id)
	if err != nil {
		return wait.Ignore(err, watchlist.ErrNotFound)
	}
	key := ExhibitKey(id, old.Revision)
	r, found, err := t.get(Exhibits.bucket, key)
	if err != nil || !found {
		return err
	}
	x, err := decodeAs[watchlist.Exhibit](Exhibits.bucket, r)
	if err != nil {
		return err
	}
	x.Entry = old.Clone()
	for i := range x.Entry.Faces {
		x.Entry.Faces[i].Template = nil
	}
	return t.putAs(Exhibits.bucket, key, x)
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
