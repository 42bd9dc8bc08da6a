package watchlist

// Corrected says which revisions described another identity than the present one: those from From up to Revision, which is the one
// that last corrected it. Both are 1 if none did. It is zero at revision 1, and where the owner has not said.
type Corrected struct {
	From     uint64 `cbor:"1,keyasint"`
	Revision uint64 `cbor:"2,keyasint"`
	// Spared has bit n set if the revision n+1 before Revision was right after all, as one between two mistakes.
	Spared uint64 `cbor:"3,keyasint,omitempty"`
}

// IsKnown reports whether the owner has said.
func (c Corrected) IsKnown() bool { return c != Corrected{} }

// Voids reports whether a comparison with a revision no longer counts.
func (c Corrected) Voids(revision uint64) bool {
	return c.From <= revision && revision < c.Revision && c.Spared>>(c.Revision-1-revision)&1 == 0
}

// Add notes that the revisions from first up to next were wrong. They follow all that were added before.
func (c *Corrected) Add(first, next uint64) {
	if c.From == c.Revision {
		c.From, c.Revision = first, first
	}
	right := first - c.Revision
	c.Spared = c.Spared<<right | (1<<right - 1)
	c.Spared <<= next - first
	c.Revision = next
}

// ComparedDocument is what a record keeps of a revision of a reported document.
type ComparedDocument struct {
	Revision uint64  `cbor:"1,keyasint"`
	Type     string  `cbor:"2,keyasint"`
	Number   string  `cbor:"3,keyasint"`
	NumberTo string  `cbor:"4,keyasint,omitempty"`
	Issuer   Country `cbor:"5,keyasint"`
}

// HasExtract reports whether the record keeps anything of its entry or reported document.
func (a *Adjudication) HasExtract() bool {
	return a.Compared != nil || a.ComparedDocument.Revision != 0
}

// DropExtracts forgets what the record keeps of its entry or reported document.
func (a *Adjudication) DropExtracts() { a.Compared, a.ComparedDocument = nil, ComparedDocument{} }
