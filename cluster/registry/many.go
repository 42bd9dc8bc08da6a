package registry

import (
	"bytes"

	"vigie/watchlist"
)

// ReadEntries gives the entries of one moment in the order of the given ids, with nil for an id that has none.
// It is faster than calling Entry for each, most of all for sorted ids.
func (s *Store) ReadEntries(ids []watchlist.EntryID) ([]*watchlist.Entry, error) {
	return read(s, func(v *View) ([]*watchlist.Entry, error) {
		entries := make([]*watchlist.Entry, len(ids))
		cursor := v.tx.Bucket([]byte(bucketEntries.name)).Cursor()
		decoder := newEntryDecoder()
		var wanted []byte
		for i, id := range ids {
			wanted = append(wanted[:0], id...)
			key, sealed := cursor.Seek(wanted)
			if key == nil || !bytes.Equal(key, wanted) {
				continue
			}
			r, err := v.open(bucketEntries, key, sealed)
			if err != nil {
				return nil, err
			}
			if entries[i], err = decoder.decode(r.Value); err != nil {
				return nil, corrupt(bucketEntries, err)
			}
		}
		return entries, nil
	})
}

// ReadClearances gives the clearances of one moment on each of the entries, in the order of the given ids.
func (s *Store) ReadClearances(ids []watchlist.EntryID) ([][]watchlist.Clearance, error) {
	return read(s, func(v *View) (lists [][]watchlist.Clearance, err error) {
		lists = make([][]watchlist.Clearance, len(ids))
		stored := v.tx.Bucket([]byte(Clearances.name))
		if stored == nil {
			return lists, nil
		}
		cursor := stored.Cursor()
		for i, id := range ids {
			prefix := StopKey(id, "")
			if key, _ := cursor.Seek(prefix); !bytes.HasPrefix(key, prefix) {
				continue
			}
			if lists[i], err = Clearances.Select(v, id); err != nil {
				return nil, err
			}
		}
		return lists, nil
	})
}
