package registry

import (
	"bytes"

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

// DropVersions deletes the earlier versions that batches keep of erased records. It
// looks at the ids of all that are kept, once for all of them. Lists of created entries hold
// ids alone, as erasures do, and stay.
func (t *Tx) DropVersions(erased map[string]bool) error {
	for _, b := range []bucket{bucketUndo, bucketReportUndo} {
		bb := t.table(b)
		if bb == nil {
			continue
		}
		var found [][]byte
		c := bb.Cursor()
		for k, _ := c.First(); k != nil; k, _ = c.Next() {
			if len(k) > undoPrefix && erased[string(k[undoPrefix:])] {
				found = append(found, bytes.Clone(k))
			}
		}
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
