package replica

import (
	"vigie/watchlist"
)

// AppendPhotos adds the photos of an entry that each node of its country keeps.
func AppendPhotos(ids []watchlist.BlobID, e *watchlist.Entry, own watchlist.Country) []watchlist.BlobID {
	if e == nil || len(e.Faces) == 0 || e.ID.Origin() != own {
		return ids
	}
	for _, f := range e.Faces {
		if f.Photo != "" {
			ids = append(ids, f.Photo)
		}
	}
	return ids
}
