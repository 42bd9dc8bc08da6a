package watchlist

// Measure is what was done after a hit.
type Measure string

// The measures.
const (
	MeasureArrested   Measure = "arrested"
	MeasureRefused    Measure = "refused"
	MeasureHandedOver Measure = "handed_over"
	MeasureReleased   Measure = "released"
)

// MaxFollowUps is the most follow-ups of one hit. It is part of the replicated behaviour.
const MaxFollowUps = 10

// FollowUp records one measure. A hit may have several, such as an arrest and then a handover.
type FollowUp struct {
	Measure Measure `json:"measure" cbor:"1,keyasint"`
	// By is the account that recorded the measure, and At the stamped time in Unix milliseconds.
	By string `json:"by" cbor:"2,keyasint"`
	At int64  `json:"at" cbor:"3,keyasint"`
	// OwnerAgreed tells that the measure rests on the owner's word, because the alert no longer supported it.
	OwnerAgreed bool `json:"owner_agreed,omitempty" cbor:"4,keyasint,omitempty"`
	// ID is set if the measure went through an outbox, so that it counts once. At is then the post's time, and AfterSteps says how
	// many verdicts the record had when the measure arrived.
	ID         string `json:"id,omitempty" cbor:"5,keyasint,omitempty"`
	AfterSteps int    `json:"-" cbor:"6,keyasint,omitempty"`
	// ByFirstLine tells that an officer recorded the measure, or an edge post's supervisor whom the home has not appointed.
	ByFirstLine    bool `json:"-" cbor:"10,keyasint,omitempty"`
	MeasureDetails `cbor:"11,keyasint,omitzero"`
	// Sequence is set if the measure went through an outbox.
	Sequence Sequence `json:"-" cbor:"12,keyasint,omitzero"`
	// Overrules marks the release of somebody who stood confirmed on an alert in force for his arrest.
	Overrules bool `json:"-" cbor:"13,keyasint,omitempty"`
	// OthersHeld counts the other travellers whom the post knew to be held as the same person.
	OthersHeld int `json:"-" cbor:"14,keyasint,omitempty"`
}

// Valid reports whether m is one of the measures.
func (m Measure) Valid() bool {
	return m == MeasureArrested || m == MeasureRefused || m == MeasureHandedOver || m == MeasureReleased
}

// LastMeasure returns the measure that was recorded last, or "".
func (a *Adjudication) LastMeasure() Measure {
	return Last(a.FollowUps).Measure
}
