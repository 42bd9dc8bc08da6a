package watchlist

import "fmt"

// ByHome stands, at an edge post, for whoever has decided something at the post's home.
const ByHome = "home"

// PostNote is something beside the list that an edge post copies from its home, so that a search ends there as it does at home.
// Exactly one field is set.
type PostNote struct {
	Clearance *Clearance `cbor:"1,keyasint,omitempty"`
	Arrest    *Arrest    `cbor:"2,keyasint,omitempty"`
	// Family is a change that is in force, under the home's numbers.
	Family *FamilyChange `cbor:"3,keyasint,omitempty"`
	Decoy  EntryID       `cbor:"4,keyasint,omitempty"`
	Terms  *PostTerms    `cbor:"5,keyasint,omitempty"`
	// Decision is one of the journal.
	Decision *Decision `cbor:"6,keyasint,omitempty"`
	// Unconfirmed takes the place of Clearance for an unconfirmed one. A post before feature level 14 would let its holder pass.
	Unconfirmed *Clearance `cbor:"7,keyasint,omitempty"`
	Hold        *Hold      `cbor:"8,keyasint,omitempty"`
}

// Key names the note among all others, or is "" for a kind that this release does not know. Families sort by their numbers.
func (n PostNote) Key() string {
	switch {
	case n.Clearance != nil:
		return fmt.Sprintf("clearance/%s/%s", n.Clearance.Entry, n.Clearance.Adjudication)
	case n.Unconfirmed != nil:
		return PostNote{Clearance: n.Unconfirmed}.Key()
	case n.Decision != nil:
		return "decision/" + n.Decision.Key()
	case n.Arrest != nil:
		return fmt.Sprintf("arrest/%s/%s", n.Arrest.Entry, n.Arrest.Record)
	case n.Hold != nil:
		return fmt.Sprintf("hold/%s/%s", n.Hold.Person, n.Hold.Record)
	case n.Family != nil:
		return fmt.Sprintf("family/%020d", n.Family.Number)
	case n.Terms != nil:
		return "terms"
	case n.Decoy != "":
		return "decoy/" + string(n.Decoy)
	}
	return ""
}
