package registry

import (
	"iter"

	"vigie/watchlist"
)

// EachOutline is EachAhead for those who read nothing of an entry but its outline: id,
// category, status, names, births, sex, nationalities, parents, documents, objects, source, link, the dates of review
// and end, extensions, owner, legal basis, case reference, caveats, the countries that may get it, its making,
// its last change and correction, and of its faces the ids, the models and the photos' hashes. All other fields may be left empty.
func (s *Store) EachOutline() iter.Seq2[*watchlist.Entry, error] {
	return ahead(s, bucketEntries, func(v *View, key, sealed []byte) (*watchlist.Entry, error) {
		return v.openEntry(key, sealed, (*entryDecoder).readOutlineField)
	})
}

// Outlines is Entries for those who read only outlines.
func (s *Store) Outlines(after watchlist.EntryID, limit int) ([]*watchlist.Entry, watchlist.EntryID, error) {
	return s.readPage(after, limit, nil, (*entryDecoder).readOutlineField)
}

// readOutlineField is the fieldReader of an outline. The keys are those of watchlist.Entry.
func (d *entryDecoder) readOutlineField(e *watchlist.Entry, key uint64) bool {
	switch key {
	case 1, 2, 3, 5, 7, 8, 9, 10, 11, 15, 17, 19, 20, 21, 22, 24, 25, 27, 29, 30, 34, 35, 37, 39:
		return d.readUsualField(e, key)
	case 12:
		e.Faces = readList(d, d.readFaceOutline)
	default:
		d.skipValue()
	}
	return true
}

// readFacesField is the fieldReader of an entry's id and the outlines of its faces.
func (d *entryDecoder) readFacesField(e *watchlist.Entry, key uint64) bool {
	if key == 1 || key == 12 {
		return d.readOutlineField(e, key)
	}
	d.skipValue()
	return true
}

func (d *entryDecoder) readFaceOutline(f *watchlist.Face) {
	d.readFields(func(key uint64) {
		switch key {
		case 1:
			f.ID = d.readText()
		case 3:
			f.Model = d.readText()
		case 5:
			f.Photo = watchlist.BlobID(d.readText())
		default:
			d.skipValue()
		}
	})
}
