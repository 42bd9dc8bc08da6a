package registry

import (
	"vigie/watchlist"
)

// keyDigestKey names the only record of bucketDigestKey.
var keyDigestKey = []byte("key")

// DigestKey returns the key of the digests of those who were taken off, or nil before the first is stored.
func (v *View) DigestKey() ([]byte, error) {
	return getOr[[]byte](v, bucketDigestKey, keyDigestKey, nil)
}

// PutDigestKey stores the key of the digests.
func (t *Tx) PutDigestKey(key []byte) error { return t.putAs(bucketDigestKey, keyDigestKey, key) }

// TakenOff returns the digests of erased entries, and their key.
func (s *Store) TakenOff() (all []watchlist.TakenOff, key []byte, err error) {
	all, err = read(s, func(v *View) (_ []watchlist.TakenOff, err error) {
		key, err = v.DigestKey()
		if err != nil {
			return nil, err
		}
		return allAs[watchlist.TakenOff](v, bucketTakenOff)
	})
	return all, key, err
}

// PutTakenOff stores the digests of an entry that is being erased.
func (t *Tx) PutTakenOff(x watchlist.TakenOff) error {
	return t.putAs(bucketTakenOff, []byte(x.Entry), x)
}

// DropTakenOff deletes the digests of an entry.
func (t *Tx) DropTakenOff(id watchlist.EntryID) error { return t.dropAny(bucketTakenOff, []byte(id)) }

// EntryChanges is Store.EntryChanges within a transaction.
func (t *Tx) EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error) {
	return t.entryChanges(id)
}

func mergedPartKey(into, part watchlist.EntryID) []byte { return []byte(into + "/" + part) }

// MergedParts lists the parts of a merged entry, or of all merged entries if into is "".
func (s *Store) MergedParts(into watchlist.EntryID) ([]watchlist.MergedPart, error) {
	return read(s, func(v *View) ([]watchlist.MergedPart, error) { return v.MergedParts(into) })
}

// MergedParts lists the parts of a merged entry, or of all merged entries if into is "".
func (v *View) MergedParts(into watchlist.EntryID) ([]watchlist.MergedPart, error) {
	if into == "" {
		return allAs[watchlist.MergedPart](v, bucketMergedParts)
	}
	return allWithPrefix[watchlist.MergedPart](v, bucketMergedParts, mergedPartKey(into, ""))
}

// PutMergedPart stores a part of a merged entry.
func (t *Tx) PutMergedPart(p watchlist.MergedPart) error {
	return t.putAs(bucketMergedParts, mergedPartKey(p.Into, p.Entry.ID), p)
}

// DropMergedParts deletes the parts of an entry, if it has any.
func (t *Tx) DropMergedParts(into watchlist.EntryID) error {
	return t.dropWithPrefix(bucketMergedParts, mergedPartKey(into, ""))
}

func listSourceKey(x watchlist.ListSource) []byte { return []byte(x.Owner.Authority + "\x00" + x.Name) }

// ListSources returns what the named lists of all owners remember.
func (s *Store) ListSources() ([]watchlist.ListSource, error) { return read(s, (*View).ListSources) }

// ListSources returns what the named lists of all owners remember.
func (v *View) ListSources() ([]watchlist.ListSource, error) {
	return allAs[watchlist.ListSource](v, bucketListSources)
}

// PutListSource stores what a list remembers.
func (t *Tx) PutListSource(x watchlist.ListSource) error {
	return t.putAs(bucketListSources, listSourceKey(x), x)
}

// DropListSource forgets a list, if it is known.
func (t *Tx) DropListSource(x watchlist.ListSource) error {
	return t.dropAny(bucketListSources, listSourceKey(x))
}
