package registry

import (
	"bytes"
	"maps"
	"slices"

	"vigie/watchlist"
)

// Erasures gives at most limit erasures after the given record id, in the order of
// ids, and the id to go on after, "" at the end.
func (s *Store) Erasures(after string, limit int) (list []watchlist.Erasure, next string, err error) {
	for e, err := range scanAfter[watchlist.Erasure](s, Erasures.bucket, after) {
		if err != nil {
			return nil, "", err
		}
		if len(list) == limit {
			return list, list[limit-1].Record, nil
		}
		list = append(list, *e)
	}
	return list, "", nil
}

// DropVersions deletes the earlier versions that batches keep of erased records. Lists of created entries hold ids alone, as erasures
// do, and stay.
func (t *Tx) DropVersions(erased map[string]bool) error {
	ids := slices.DeleteFunc(slices.Sorted(maps.Keys(erased)), func(id string) bool { return !erased[id] })
	for _, b := range []bucket{bucketUndo, bucketReportUndo} {
		bb := t.table(b)
		if bb == nil {
			continue
		}
		found := findVersionKeys(bb.Cursor(), ids)
		for _, k := range found {
			r, err := t.open(b, k, bb.Get(k))
			if err != nil {
				return err
			}
			if err := t.drop(b, r.Key); err != nil {
				return err
			}
		}
	}
	return nil
}

// findVersionKeys returns the keys under which any batch keeps one of some sorted ids. It leaps over the other ids of each batch.
func findVersionKeys(c cursor, ids []string) (found [][]byte) {
	for k, _ := c.First(); k != nil; {
		if len(k) <= undoPrefix {
			k, _ = c.Next()
			continue
		}
		batch := k[:undoPrefix]
		at, isErased := slices.BinarySearch(ids, string(k[undoPrefix:]))
		switch nextBatch := after(batch); {
		case isErased:
			found = append(found, bytes.Clone(k))
			k, _ = c.Next()
		case at < len(ids):
			k, _ = c.Seek(slices.Concat(batch, []byte(ids[at])))
		case nextBatch != nil:
			k, _ = c.Seek(nextBatch)
		default:
			return found
		}
	}
	return found
}
