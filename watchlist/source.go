package watchlist

// Source names the record of another service's list that an entry was imported from, so that a newer file of that list
// finds the entry again. It stays with the entry's owner.
type Source struct {
	// Format is "un", "ftm" or "nist". Within it, ID names one record.
	Format string `json:"format" cbor:"1,keyasint"`
	// List is the sanctions regime or dataset that the record is in, or "".
	List string `json:"list,omitempty" cbor:"2,keyasint,omitempty"`
	ID   string `json:"id" cbor:"3,keyasint"`
}

func (c *checker) source(s Source) {
	given := s != Source{}
	c.text("/source/format", s.Format, MaxShort, given)
	c.text("/source/list", s.List, MaxShort, false)
	c.text("/source/id", s.ID, MaxShort, given)
}
