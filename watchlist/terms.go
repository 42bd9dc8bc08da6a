package watchlist

// WithTerms returns a copy of e with the terms of another version. The terms say whether, until when and where an entry
// counts: its status with the reason and kind of a withdrawal, its review and end dates, and the countries that may get it.
func (e *Entry) WithTerms(of *Entry) *Entry {
	c := e.Clone()
	c.ID, c.Origin = of.ID, of.Origin
	c.Status, c.WithdrawnReason, c.End = of.Status, of.WithdrawnReason, of.End
	c.ReviewBy, c.ExpiresAt, c.ReleasableTo = of.ReviewBy, of.ExpiresAt, of.ReleasableTo
	return c
}
