package registry

import (
	"iter"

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
		for _, photo := range photosOf(c.Entry) {
			photos[photo] = c.ID
		}
	}
	return photos, nil
}

// photosOf lists the photos of an entry, which may be nil.
func photosOf(e *watchlist.Entry) (ids []watchlist.BlobID) {
	if e == nil {
		return nil
	}
	for _, f := range e.Faces {
		if f.Photo != "" {
			ids = append(ids, f.Photo)
		}
	}
	return ids
}

// blobFinder lists the blobs that a record's value refers to, and whether they need not be here. It finds none in an unsound value.
type blobFinder func(value []byte, own watchlist.Country) (ids []watchlist.BlobID, absent bool)

// blobFinders has a finder for each bucket whose records can refer to blobs.
var blobFinders = map[string]blobFinder{
	bucketEntries.name: func(value []byte, own watchlist.Country) ([]watchlist.BlobID, bool) {
		e, _ := decodeEntry(Record{Value: value}, (*entryDecoder).readFacesField)
		return photosOf(e), isForeign(e, own)
	},
	Exhibits.name: func(value []byte, own watchlist.Country) ([]watchlist.BlobID, bool) {
		e := decodeOrZero[watchlist.Exhibit](value).Entry
		return photosOf(e), isForeign(e, own)
	},
	// A bureau would fetch a deleted photo again, and so show its owner which entry is blocked.
	ScreenedCopies.name: func(value []byte, _ watchlist.Country) ([]watchlist.BlobID, bool) {
		return photosOf(decodeOrZero[watchlist.ScreenedCopy](value).Entry), true
	},
	bucketUndo.name: func(value []byte, _ watchlist.Country) ([]watchlist.BlobID, bool) {
		return photosOf(decodeOrZero[Undo](value).Prior), true
	},
	// The handover page needs the photo, although the entry may be gone.
	bucketAdjudications.name: func(value []byte, _ watchlist.Country) ([]watchlist.BlobID, bool) {
		if a := decodeOrZero[watchlist.Adjudication](value); a.Compared != nil && lifecycle.IsHeld(&a) && lifecycle.IsAtPost(&a) {
			return photosOf(a.Compared), true
		}
		return nil, true
	},
	DisclosedEntries.name: func(value []byte, _ watchlist.Country) ([]watchlist.BlobID, bool) {
		d := decodeOrZero[Disclosed](value)
		return d.ListPhotos(), true
	},
	Calibrations.name: func(value []byte, _ watchlist.Country) ([]watchlist.BlobID, bool) {
		if file := decodeOrZero[watchlist.CalibrationDecision](value).File; file != "" {
			return []watchlist.BlobID{file}, false
		}
		return nil, false
	},
}

func isForeign(e *watchlist.Entry, own watchlist.Country) bool {
	return e != nil && e.ID.Origin() != own
}

func decodeOrZero[T any](value []byte) (zero T) {
	var decoded T
	if command.Unmarshal(value, &decoded) != nil {
		return zero
	}
	return decoded
}

// Blobs lists the blobs that a sound record of a cluster of country own refers to. absent
// tells that they need not be here: they belong to an earlier version, which undoing a batch
// brings back, or to a partner's entry, whose photos are fetched when somebody looks.
func Blobs(r Record, own watchlist.Country) (ids []watchlist.BlobID, absent bool) {
	if find := blobFinders[r.Bucket]; find != nil {
		return find(r.Value, own)
	}
	return nil, false
}

// RecordsWithBlobs is Records without the buckets in which Blobs never finds any.
func (v *View) RecordsWithBlobs() iter.Seq2[Record, error] {
	return v.scanBuckets(func(b bucket) bool { return blobFinders[b.name] != nil })
}
