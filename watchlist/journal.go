package watchlist

// KeepJournal is how long the journal keeps a decision, in milliseconds. Edge posts keep their records as long.
const KeepJournal = WatchHit

// Topic says what a decision of the journal is about.
type Topic string

// The topics of the journal.
const (
	// TopicClearance is a clearance that was given or revoked. Its subject is the record.
	TopicClearance Topic = "clearance"
	// TopicPartner is a decision on a partner's item or on a hit report.
	TopicPartner Topic = "partner"
	// TopicEnding is the withdrawal of an own entry.
	TopicEnding Topic = "ending"
	// TopicErasure is the erasure of an own entry or reported document.
	TopicErasure Topic = "erasure"
	// TopicAccount is an account that was disabled or enabled, and TopicKey an API key that was revoked.
	TopicAccount Topic = "account"
	TopicKey     Topic = "key"
)

// Decision is the last thing that a person has decided on one subject, apart from verdicts and measures. A home keeps a journal of
// them, which its edge posts copy and return after a restore. It holds ids alone: no name, and no reason.
type Decision struct {
	Topic   Topic  `cbor:"1,keyasint"`
	Subject string `cbor:"2,keyasint"`
	// Entry is the entry or reported document that the decision concerns, or "".
	Entry EntryID `cbor:"3,keyasint,omitempty"`
	// By is the account, and At the stamped time in Unix milliseconds. Either is zero if it is not known.
	By string `cbor:"4,keyasint,omitempty"`
	At int64  `cbor:"5,keyasint,omitempty"`
	// Revokes tells that a clearance or a key was revoked, or that an account was disabled.
	Revokes bool `cbor:"6,keyasint,omitempty"`
	// End is that of an ending.
	End AlertEnd `cbor:"7,keyasint,omitzero"`
	// Kind and Reference are those of a decision on a partner.
	Kind      DecisionKind `cbor:"8,keyasint,omitempty"`
	Reference string       `cbor:"9,keyasint,omitempty"`
}

// Key names the decision's place in the journal. A later decision with the same key replaces it.
func (d *Decision) Key() string { return string(d.Topic) + "/" + d.Subject }

// ReturnOutcome says what has become of a decision that an edge post has returned.
type ReturnOutcome string

// The outcomes.
const (
	// ReturnWaits means that the post is not confirmed yet.
	ReturnWaits ReturnOutcome = "waits"
	// ReturnApplied means that the decision is in force again.
	ReturnApplied ReturnOutcome = "applied"
	// ReturnOvertaken means that somebody has decided on the subject since.
	ReturnOvertaken ReturnOutcome = "overtaken"
	// ReturnLeft means that the decision could not be repeated, and is left to a person.
	ReturnLeft ReturnOutcome = "left"
)

// ReturnedDecision is a decision that a restored home had lost, as an edge post tells it.
type ReturnedDecision struct {
	Decision Decision `cbor:"1,keyasint"`
	// Clearance is the post's copy of a clearance that was given.
	Clearance *Clearance `cbor:"2,keyasint,omitempty"`
	// The state machine sets the rest. Feed is the post's.
	Feed    string        `cbor:"3,keyasint,omitempty"`
	Outcome ReturnOutcome `cbor:"4,keyasint,omitempty"`
}
