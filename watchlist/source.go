package watchlist

// SourceOffice is the Format of an office's own list. Its rows have no ids, so the source's ID is the name of the list.
const SourceOffice = "office"

// Source says what an entry was imported from, so that a newer file of that list finds the entry again. It stays with the
// entry's owner.
type Source struct {
	// Format is "un", "ftm" or "nist", within which ID names one record, or SourceOffice.
	Format string `json:"format" cbor:"1,keyasint"`
	// List is the sanctions regime or dataset that the record is in, or "".
	List string `json:"list,omitempty" cbor:"2,keyasint,omitempty"`
	ID   string `json:"id" cbor:"3,keyasint"`
}

// IsPublic reports whether the source is another service's list.
func (s Source) IsPublic() bool { return s.Format != "" && s.Format != SourceOffice }

func (c *checker) source(s Source) {
	given := s != Source{}
	c.text("/source/format", s.Format, MaxShort, given)
	c.text("/source/list", s.List, MaxShort, false)
	c.text("/source/id", s.ID, MaxShort, given)
}

// MergedPart is one of the entries that a merged entry was made of, so that its row still finds the person. It is erased with Into.
type MergedPart struct {
	Into EntryID `cbor:"1,keyasint"`
	// Entry has only id, names, births, parents, documents, case reference and source, as they were before the merge.
	Entry Entry `cbor:"2,keyasint"`
	// Batch is the import that made the part, or "".
	Batch BatchID `cbor:"3,keyasint,omitempty"`
}
