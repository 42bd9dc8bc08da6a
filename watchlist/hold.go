package watchlist

// Hold notes that a traveller is confirmed as a listed person, and is held for his arrest or in custody. Two holds on one person mean
// that an innocent may be held. It has nothing of who the traveller is.
type Hold struct {
	// Person is as by Entry.PersonID.
	Person EntryID `json:"-" cbor:"1,keyasint"`
	// Record is the hit or the partner's hit report. Its id names the country. It is "" where only the alert's owner may know that.
	Record AdjudicationID `json:"record,omitempty" cbor:"2,keyasint,omitempty"`
	Entry  EntryID        `json:"-" cbor:"3,keyasint,omitempty"`
	Post   string         `json:"post,omitempty" cbor:"4,keyasint,omitempty"`
	Ticket string         `json:"ticket,omitempty" cbor:"5,keyasint,omitempty"`
	// Since is when the traveller was stopped, in Unix milliseconds.
	Since int64 `json:"since" cbor:"6,keyasint"`
	// Face says how his face compared with the entry's.
	Face ComparisonResult `json:"-" cbor:"7,keyasint,omitempty"`
	// IsDormant marks a partner's hit that two people have confirmed, while the entry asks for no arrest. It counts once the entry does.
	IsDormant bool `json:"-" cbor:"8,keyasint,omitempty"`
}

// IsSameStop reports whether two holds are on one traveller. A partner of an early release reports no ticket.
func (h Hold) IsSameStop(other Hold) bool {
	hasSameTicket := h.Ticket != "" && h.Ticket == other.Ticket && h.Record.Origin() == other.Record.Origin()
	return h.Record == other.Record || hasSameTicket
}

// IsConcurrent reports whether two stops are so close in time that the first traveller is hardly free again.
func (h Hold) IsConcurrent(other Hold) bool {
	return max(h.Since-other.Since, other.Since-h.Since) < WatchHit
}
