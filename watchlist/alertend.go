package watchlist

// EndKind says how an alert ended. The kind decides what a post is told about somebody who is held. It is "" if none was stated.
type EndKind string

// The kinds of ending.
const (
	// EndExecuted means that what the alert asked for was done, such as the arrest.
	EndExecuted EndKind = "executed"
	// EndLifted means that the person is no longer wanted.
	EndLifted EndKind = "lifted"
	// EndMistaken means that the person should never have been listed.
	EndMistaken EndKind = "mistaken"
	// EndMerged means that the alert goes on in another entry.
	EndMerged EndKind = "merged"
	// EndExpired means that the alert's time ran out.
	EndExpired EndKind = "expired"
)

// ArrestUnclear stands in AlertEnd.Arrest if the owner knew of no arrest or of several, or meant one that is not the reader's business.
const ArrestUnclear AdjudicationID = "unclear"

// AlertEnd is what the owner says about the end of an alert. Unlike the reason of a withdrawal, it goes to posts and partners.
type AlertEnd struct {
	Kind EndKind `json:"kind" cbor:"1,keyasint,omitempty"`
	// Into is the entry in which a merged alert goes on.
	Into EntryID `json:"into,omitempty" cbor:"2,keyasint,omitempty"`
	// Corrected, CorrectedFrom and Spared are those of Entry.Corrected, or 0. Person is the entry's PersonID, if its link has ever changed.
	// They are for those who no longer have the entry, and may never have seen its last revisions.
	Corrected     uint64  `json:"-" cbor:"3,keyasint,omitempty"`
	CorrectedFrom uint64  `json:"-" cbor:"4,keyasint,omitempty"`
	Spared        uint64  `json:"-" cbor:"6,keyasint,omitempty"`
	Person        EntryID `json:"-" cbor:"5,keyasint,omitempty"`
	// Arrest is the record of the arrest that the owner meant by EndExecuted, or ArrestUnclear. It is "" if the alert asked for no
	// arrest, or if the owner has not said. An entry does not carry it.
	Arrest AdjudicationID `json:"-" cbor:"7,keyasint,omitempty"`
	// Block is set if this country, and not the owner, has taken the alert off its list. No entry or feed carries it.
	Block Block `json:"-" cbor:"-"`
}

// Arrest notes that the person of an entry was arrested or handed over, and has not been released since.
type Arrest struct {
	Entry EntryID `cbor:"1,keyasint"`
	// Record is the hit or the partner's hit report. Its id names the country.
	Record  AdjudicationID `cbor:"2,keyasint"`
	Post    string         `cbor:"3,keyasint,omitempty"`
	Measure Measure        `cbor:"4,keyasint"`
	// At is the time of the measure, in Unix milliseconds.
	At int64 `cbor:"5,keyasint"`
}

func (e *Entry) checkEnd(c *checker) {
	if e.End == (AlertEnd{}) {
		return
	}
	oneOf(c, "/kind", e.End.Kind, EndExecuted, EndLifted, EndMistaken, EndMerged, EndExpired)
	if e.Status != StatusWithdrawn {
		c.add("/kind", "not_allowed", "only a withdrawn entry has a kind of ending")
	}
	if (e.End.Kind == EndMerged) != e.End.Into.Valid() {
		c.add("/kind", "not_allowed", "a duplicate is not withdrawn: merge it into the entry that stays")
	}
}
