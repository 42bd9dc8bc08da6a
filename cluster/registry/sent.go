package registry

import "vigie/watchlist"

func sentKey(x watchlist.SentVersion) []byte {
	return append(ExhibitKey(x.Item, x.Revision), x.Sender...)
}

// DropSentVersions deletes the versions of an item from a revision on.
func (t *Tx) DropSentVersions(item watchlist.EntryID, from uint64) error {
	all, err := SentVersions.ListOf(t, item)
	for _, x := range all {
		if err == nil && x.Revision >= from {
			err = SentVersions.Remove(t, x)
		}
	}
	return err
}
