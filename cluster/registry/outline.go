package registry

import (
	"iter"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// EachOutline is EachAhead for those who read nothing of an entry but its outline: id,
// category, status, names, births, sex, nationalities, parents, documents, objects, source, link, the dates of review
// and end, extensions, owner, case reference, caveats, the time of the last change,
// and of its faces the photos' hashes. All other fields are left empty.
func (s *Store) EachOutline() iter.Seq2[*watchlist.Entry, error] {
	return ahead(s, bucketEntries, (*View).outlineOf)
}

func (v *View) outlineOf(key, sealed []byte) (*watchlist.Entry, error) {
	r, err := v.open(bucketEntries, key, sealed)
	if err != nil {
		return nil, err
	}
	var part struct { // the keys are those of watchlist.Entry
		Category      watchlist.Category    `cbor:"3,keyasint"`
		Status        watchlist.Status      `cbor:"5,keyasint"`
		Names         []watchlist.Name      `cbor:"7,keyasint"`
		Births        []watchlist.Birth     `cbor:"8,keyasint,omitempty"`
		Sex           watchlist.Sex         `cbor:"9,keyasint,omitempty"`
		Parents       watchlist.Parents     `cbor:"30,keyasint,omitzero"`
		Source        watchlist.Source      `cbor:"34,keyasint,omitzero"`
		Nationalities []watchlist.Country   `cbor:"10,keyasint,omitempty"`
		Documents     []watchlist.Document  `cbor:"11,keyasint,omitempty"`
		Objects       []watchlist.Object    `cbor:"35,keyasint,omitempty"`
		Person        watchlist.EntryID     `cbor:"37,keyasint,omitempty"`
		Origin        watchlist.Origin      `cbor:"2,keyasint"`
		CaseReference string                `cbor:"17,keyasint"`
		Caveats       []string              `cbor:"22,keyasint,omitempty"`
		UpdatedAt     int64                 `cbor:"25,keyasint"`
		ReviewBy      int64                 `cbor:"19,keyasint"`
		ExpiresAt     int64                 `cbor:"20,keyasint"`
		Extensions    []watchlist.Extension `cbor:"27,keyasint,omitempty"`
		Faces         []struct {
			Photo watchlist.BlobID `cbor:"5,keyasint,omitempty"`
		} `cbor:"12,keyasint,omitempty"`
	}
	if err := command.UnmarshalPart(r.Value, &part); err != nil {
		return nil, corrupt(bucketEntries, err)
	}
	e := &watchlist.Entry{ID: watchlist.EntryID(r.Key), Status: part.Status, Documents: part.Documents, ReviewBy: part.ReviewBy, ExpiresAt: part.ExpiresAt, Extensions: part.Extensions}
	e.Category, e.Names, e.Births, e.Nationalities = part.Category, part.Names, part.Births, part.Nationalities
	e.Sex, e.Parents, e.Source, e.Objects = part.Sex, part.Parents, part.Source, part.Objects
	e.Person = part.Person
	e.Origin, e.CaseReference, e.Caveats, e.UpdatedAt = part.Origin, part.CaseReference, part.Caveats, part.UpdatedAt
	for _, f := range part.Faces {
		e.Faces = append(e.Faces, watchlist.Face{Photo: f.Photo})
	}
	return e, nil
}
