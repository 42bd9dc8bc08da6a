package registry

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// ExhibitPhotos lists the photos of this country's entries that are kept as they stood when
// they came up.
func (s *Store) ExhibitPhotos(own watchlist.Country) ([]watchlist.BlobID, error) {
	return read(s, func(v *View) (out []watchlist.BlobID, err error) {
		for x, err := range Exhibits.Each(v) {
			if err != nil {
				return nil, err
			}
			if x.Entry != nil && x.Entry.ID.Origin() == own {
				out = append(out, photosOf(x.Entry)...)
			}
		}
		return out, nil
	})
}

// BlockedPhotos returns the photos of a partner's entries that are kept beside the list, each with its entry.
func (v *View) BlockedPhotos(partner watchlist.Country) (map[watchlist.BlobID]watchlist.EntryID, error) {
	photos := map[watchlist.BlobID]watchlist.EntryID{}
	for r, err := range v.scanPrefix(ScreenedCopies.bucket, []byte(partner)) {
		if err != nil {
			return nil, err
		}
		c, err := decodeAs[watchlist.ScreenedCopy](ScreenedCopies.bucket, r)
		if err != nil {
			return nil, err
		}
		if c.Entry != nil {
			for _, photo := range photosOf(c.Entry) {
				photos[photo] = c.ID
			}
		}
	}
	return photos, nil
}

// photosOf lists the photos of an entry.
func photosOf(e *watchlist.Entry) (ids []watchlist.BlobID) {
	for _, f := range e.Faces {
		if f.Photo != "" {
			ids = append(ids, f.Photo)
		}
	}
	return ids
}

// Blobs lists the blobs that a sound record of a cluster of country own refers to. absent
// tells that they need not be here: they belong to an earlier version, which undoing a batch
// brings back, or to a partner's entry, whose photos are fetched when somebody looks.
func Blobs(r Record, own watchlist.Country) (ids []watchlist.BlobID, absent bool) {
	photos := func(e *watchlist.Entry) {
		if e != nil {
			ids, absent = append(ids, photosOf(e)...), e.ID.Origin() != own
		}
	}
	switch r.Bucket {
	case bucketEntries.name:
		var e watchlist.Entry
		if command.Unmarshal(r.Value, &e) == nil {
			photos(&e)
		}
	case ScreenedCopies.name:
		// A bureau would fetch a deleted photo again, and so show its owner which entry is blocked.
		var c watchlist.ScreenedCopy
		if command.Unmarshal(r.Value, &c) == nil {
			photos(c.Entry)
		}
		return ids, true
	case bucketUndo.name:
		var u Undo
		if command.Unmarshal(r.Value, &u) == nil {
			photos(u.Prior)
		}
		return ids, true
	case Exhibits.name:
		var x watchlist.Exhibit
		if command.Unmarshal(r.Value, &x) == nil {
			photos(x.Entry)
		}
	case bucketAdjudications.name:
		// The handover page needs the photo, although the entry may be gone.
		var a watchlist.Adjudication
		if command.Unmarshal(r.Value, &a) == nil && lifecycle.IsHeld(&a) && lifecycle.IsAtPost(&a) {
			photos(a.Compared)
		}
		return ids, true
	case DisclosedEntries.name:
		var d Disclosed
		if command.Unmarshal(r.Value, &d) == nil {
			ids = d.ListPhotos()
		}
		return ids, true
	case Calibrations.name:
		var d watchlist.CalibrationDecision
		if command.Unmarshal(r.Value, &d) == nil && d.File != "" {
			ids = append(ids, d.File)
		}
	}
	return ids, absent
}
