package registry

import (
	"errors"

	"vigie/watchlist"
)

// EntryChanges lists the changes of an entry by its owner, the first one first: it is told by
// the entry itself or, of older ones, kept as the others are. There are none of a partner's
// entry, nor of one from before changes were kept.
func (s *Store) EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error) {
	return read(s, func(v *View) ([]watchlist.EntryChange, error) { return v.EntryChanges(id) })
}

// EntryChanges is Store.EntryChanges within a view or a transaction.
func (v *View) EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error) {
	var out []watchlist.EntryChange
	e, err := v.Entry(id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	if err == nil {
		if c, ok := e.Created(); ok {
			out = append(out, c)
		}
	}
	kept, err := allWithPrefix[watchlist.EntryChange](v, bucketEntryChanges, []byte(string(id)+"/"))
	if err != nil {
		return nil, err
	}
	return append(out, kept...), nil
}

// PutEntryChange keeps a change under the revision that it made.
func (t *Tx) PutEntryChange(c watchlist.EntryChange) error {
	return t.putAs(bucketEntryChanges, ExhibitKey(c.Entry, c.Revision), c)
}
