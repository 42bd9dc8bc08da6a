package registry

import "vigie/watchlist"

func sentKey(x watchlist.SentVersion) []byte {
	return append(ExhibitKey(x.Item, x.Revision), x.Sender...)
}

// SentVersions lists what senders have sent of an entry or a reported document, the oldest first.
func (s *Store) SentVersions(item watchlist.EntryID) ([]watchlist.SentVersion, error) {
	return SentVersions.ListOf(s, item)
}

// DropSentVersions deletes the versions of an item from a revision on.
func (t *Tx) DropSentVersions(item watchlist.EntryID, from uint64) error {
	all, err := SentVersions.ListOf(t, item)
	for _, x := range all {
		if err == nil && x.Revision >= from {
			err = t.drop(SentVersions.bucket, sentKey(x))
		}
	}
	return err
}
