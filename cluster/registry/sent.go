package registry

import "vigie/watchlist"

func sentKey(x watchlist.SentVersion) []byte {
	return append(ExhibitKey(x.Item, x.Revision), x.Sender...)
}

// SentVersions lists what senders have sent of an entry or a reported document, the oldest first.
func (s *Store) SentVersions(item watchlist.EntryID) ([]watchlist.SentVersion, error) {
	return read(s, func(v *View) ([]watchlist.SentVersion, error) { return v.SentVersions(item) })
}

// SentVersions returns what was sent of an item, by sender and revision.
func (v *View) SentVersions(item watchlist.EntryID) ([]watchlist.SentVersion, error) {
	return allWithPrefix[watchlist.SentVersion](v, bucketSentVersions, []byte(item+"/"))
}

// PutSentVersion stores a version in place of that sender's for the same revision.
func (t *Tx) PutSentVersion(x watchlist.SentVersion) error {
	return t.putAs(bucketSentVersions, sentKey(x), x)
}

// DropSentVersions deletes the versions of an item from a revision on.
func (t *Tx) DropSentVersions(item watchlist.EntryID, from uint64) error {
	all, err := t.SentVersions(item)
	for _, x := range all {
		if err == nil && x.Revision >= from {
			err = t.dropAny(bucketSentVersions, sentKey(x))
		}
	}
	return err
}
