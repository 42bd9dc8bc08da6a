package watchlist

// Hold notes that a traveller is confirmed as a listed person, and is held for his arrest or in custody. Two holds on one person mean
// that an innocent may be held, or that the first was freed after his handover. It has nothing of who the traveller is.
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
	// It also marks a person who is known to be free again.
	IsDormant bool `json:"-" cbor:"8,keyasint,omitempty"`
	// HandedOverAt is a time by which he had been handed over, or 0. Nobody here knows whether he is held since. It is stored from
	// feature level 15 on.
	HandedOverAt int64 `json:"handed_over_at,omitempty" cbor:"9,keyasint,omitempty"`
}

// Precedes reports whether the traveller was handed over before another was stopped, so that the two may be one.
func (h Hold) Precedes(other Hold) bool { return h.HandedOverAt != 0 && h.HandedOverAt <= other.Since }

// Overlaps reports whether two travellers are known to have been held at the same time.
func (h Hold) Overlaps(other Hold) bool { return !h.Precedes(other) && !other.Precedes(h) }

// WithHandoverOf returns the hold with the earliest time of handover that any hold of its stop has.
func (h Hold) WithHandoverOf(holds []Hold) Hold {
	for _, other := range holds {
		if other.IsSameStop(h) && other.HandedOverAt != 0 && other.HandedOverAt < h.HandedOverAt {
			h.HandedOverAt = other.HandedOverAt
		}
	}
	return h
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
