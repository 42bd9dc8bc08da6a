package watchlist

import "slices"

// Block says why a partner's entry or reported document is not in force in this country. It is "" for one that is.
type Block string

// The blocks.
const (
	BlockRefused Block = "refused"
	// BlockSamePerson and BlockAction wait for a decision: the item may be about a refused person, or its action is outside the terms.
	BlockSamePerson Block = "same_person"
	BlockAction     Block = "action"
	BlockPaused     Block = "paused"
	// BlockAwaited marks an entry that was deleted because its partner has paired anew. The next list may bring it back.
	BlockAwaited Block = "awaited"
)

// AwaitsDecision reports whether an administrator has to accept or refuse the item.
func (b Block) AwaitsDecision() bool { return b == BlockSamePerson || b == BlockAction }

// DecisionKind is what an administrator decides on a partner's item, or on a hit report to a partner.
type DecisionKind string

// The kinds of decision. DecisionAccept also lifts a refusal, and DecisionReview upholds one. The last two are about a hit report.
const (
	DecisionRefuse   DecisionKind = "refuse"
	DecisionReview   DecisionKind = "review"
	DecisionAccept   DecisionKind = "accept"
	DecisionSend     DecisionKind = "send"
	DecisionWithhold DecisionKind = "withhold"
)

// DecisionStep is one decision of one account. Reference names the written decision, and never its ground.
type DecisionStep struct {
	Kind      DecisionKind `cbor:"1,keyasint"`
	Reference string       `cbor:"2,keyasint,omitempty"`
	By        string       `cbor:"3,keyasint"`
	At        int64        `cbor:"4,keyasint"`
}

// PartnerDecision is what this country has decided on a partner's item. It outlasts the item and the pairing.
type PartnerDecision struct {
	Item  EntryID        `cbor:"1,keyasint"`
	Steps []DecisionStep `cbor:"2,keyasint"`
	// Digests are sorted and keyed. Those of a refusal recognise its person. Those of an acceptance are the ones that it has overruled.
	Digests []uint64 `cbor:"3,keyasint,omitempty"`
	// Action is what the item asked for when it was accepted.
	Action Action `cbor:"4,keyasint,omitempty"`

	// The other fields are zero before feature level 14.

	// With is the item that was refused, if this one is refused as another warrant of its person.
	With EntryID `cbor:"5,keyasint,omitempty"`
	// Identity is a keyed digest of whom an accepted item described last. IsVoid tells that it has come to describe somebody else.
	Identity uint64 `cbor:"6,keyasint,omitempty"`
	IsVoid   bool   `cbor:"7,keyasint,omitempty"`
}

// Last returns the last step, or the zero value.
func (d *PartnerDecision) Last() DecisionStep { return Last(d.Steps) }

// IsRefusal reports whether the item stands refused.
func (d *PartnerDecision) IsRefusal() bool {
	return slices.Contains([]DecisionKind{DecisionRefuse, DecisionReview}, d.Last().Kind)
}

// ScreenedCopy keeps what a partner sent, where the list has something else: nothing, or the entry with this country's duty number.
type ScreenedCopy struct {
	ID EntryID `cbor:"1,keyasint"`
	// With a Block, either Entry or Report is the whole copy.
	Block  Block             `cbor:"2,keyasint,omitempty"`
	Entry  *Entry            `cbor:"3,keyasint,omitempty"`
	Report *ReportedDocument `cbor:"4,keyasint,omitempty"`
	// Without a Block, Bureau stands in the list in place of Contact.
	Bureau  string `cbor:"5,keyasint,omitempty"`
	Contact string `cbor:"6,keyasint,omitempty"`
}

// UnsentReport is a hit report that no feed shows.
type UnsentReport struct {
	Report HitReport `cbor:"1,keyasint"`
	// Version changes with the report, so that nobody approves what he has not read. Since is when it began to wait.
	Version uint64 `cbor:"2,keyasint"`
	Since   int64  `cbor:"3,keyasint"`
	// NeedsApproval tells that only a person sends it, whatever the terms become. IsWithheld tells that a person has decided not to.
	NeedsApproval bool `cbor:"4,keyasint,omitempty"`
	IsWithheld    bool `cbor:"5,keyasint,omitempty"`
}

// PartnerState is what this country notes of a partner beside the pairing, which it outlasts.
type PartnerState struct {
	Country Country `cbor:"1,keyasint"`
	// BucketsLeft counts the buckets of the partner's list that are still to be screened again. Pending counts the items that wait.
	BucketsLeft int `cbor:"2,keyasint,omitempty"`
	Pending     int `cbor:"3,keyasint,omitempty"`
	// The list had Baseline items at BaselineAt. It last grew suddenly at GrownAt, from GrownFrom items to GrownTo.
	Baseline   uint64 `cbor:"4,keyasint,omitempty"`
	BaselineAt int64  `cbor:"5,keyasint,omitempty"`
	GrownFrom  uint64 `cbor:"6,keyasint,omitempty"`
	GrownTo    uint64 `cbor:"7,keyasint,omitempty"`
	GrownAt    int64  `cbor:"8,keyasint,omitempty"`
	// CountryKeys were trusted last, and have replaced RetiredKeys.
	CountryKeys []string `cbor:"9,keyasint,omitempty"`
	RetiredKeys []string `cbor:"10,keyasint,omitempty"`
}

// CustodyLimits says after how many minutes at a post a traveller calls for attention, waiting or held. 0 sets no limit.
type CustodyLimits struct {
	WaitMinutes uint32 `cbor:"1,keyasint,omitempty"`
	HoldMinutes uint32 `cbor:"2,keyasint,omitempty"`
}

// PostTerms is the part of the policy that every post needs.
type PostTerms struct {
	Paused []Country     `cbor:"1,keyasint,omitempty"`
	Limits CustodyLimits `cbor:"2,keyasint,omitzero"`
	// RestoredTo is the time of the state to which the cluster has gone back, until an administrator has confirmed that restore.
	RestoredTo int64 `cbor:"3,keyasint,omitempty"`
}
