package watchlist

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
)

// StopFacts is what each record knows of its stop: one referred traveller at one post, with all the leads against him. It holds
// nothing of who he is. It is zero before feature level 11, and for a discreet check, which stops nobody.
type StopFacts struct {
	// ID is that of the stop's first search.
	ID QueryID `cbor:"1,keyasint,omitempty"`
	// Measure is the last one on any record of the stop, and so says where the traveller is. It is "" while he waits.
	Measure Measure `cbor:"2,keyasint,omitempty"`
	// Searched tells that his papers were searched again since the last ground to keep him fell away. SearchedAt is the time of the
	// last such search, in Unix milliseconds.
	Searched   bool  `cbor:"3,keyasint,omitempty"`
	SearchedAt int64 `cbor:"4,keyasint,omitempty"`
	// LacksPapers tells that this search had neither his papers nor a confirmed identity to go by.
	LacksPapers bool `cbor:"5,keyasint,omitempty"`
	// OtherArrest tells that another record of the stop keeps him for an arrest.
	OtherArrest bool `cbor:"6,keyasint,omitempty"`
	// Freed is set if he was handed over, and is known to be free again. It is zero before feature level 15.
	Freed Freedom `cbor:"7,keyasint,omitzero"`
}

// SearchAgainOperation names in the audit log a node's own search of a held person.
const SearchAgainOperation = "searchBeforeRelease"

// ReleaseSearch says that a held person's papers were searched again. The leads that it found go before it, as findings of their own.
type ReleaseSearch struct {
	// At is in Unix milliseconds.
	At          int64 `json:"at" cbor:"1,keyasint"`
	LacksPapers bool  `json:"lacks_papers,omitempty" cbor:"2,keyasint,omitempty"`
}

// StopID returns the id of the first search of the record's traveller.
func (a *Adjudication) StopID() QueryID { return cmp.Or(a.Stop.ID, a.Encounter.Query) }

// Ticket returns the number by which people name the record's stop, such as 482-913.
func (a *Adjudication) Ticket() string { return a.StopID().Ticket() }

// Ticket returns the ticket of the stop that begins with this search. Every node derives the same one, with or without a link.
// Two stops share a ticket once in a million, so programs go by ids.
func (id QueryID) Ticket() string {
	sum := sha256.Sum256([]byte("vigie/ticket/1\n" + id))
	number := binary.BigEndian.Uint64(sum[:]) % 1_000_000
	return fmt.Sprintf("%03d-%03d", number/1000, number%1000)
}

// HadCustody reports whether somebody was ever arrested or handed over on the record. Its evidence then outlives any later change.
func (a *Adjudication) HadCustody() bool {
	return slices.ContainsFunc(a.FollowUps, func(f FollowUp) bool { return f.Measure == MeasureArrested || f.Measure == MeasureHandedOver })
}
