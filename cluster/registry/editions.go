package registry

import (
	"vigie/watchlist"
)

// TakenOff returns the digests of erased entries, and their key.
func (s *Store) TakenOff() (all []watchlist.TakenOff, key []byte, err error) {
	all, err = read(s, func(v *View) (_ []watchlist.TakenOff, err error) {
		key, err = DigestKey.Get(v)
		if err != nil {
			return nil, err
		}
		return TakenOff.List(v)
	})
	return all, key, err
}

func mergedPartKey(x watchlist.MergedPart) []byte { return []byte(x.Into + "/" + x.Entry.ID) }

// DropMergedParts deletes the parts of an entry, if it has any.
func (t *Tx) DropMergedParts(into watchlist.EntryID) error {
	return t.dropWithPrefix(MergedParts.bucket, []byte(into+"/"))
}

func listSourceKey(x watchlist.ListSource) []byte { return []byte(x.Owner.Authority + "\x00" + x.Name) }
