package watchlist

import "slices"

// MarkKind says what has come to light about a stop.
type MarkKind string

// The kinds of mark that a record stores.
const (
	// MarkStolenMachine means that a thief may have made the record or a verdict in it.
	MarkStolenMachine MarkKind = "stolen_machine"
	// MarkLostMachine means that the stop was open when its machine was stolen, so its last verdicts and measures may be missing.
	MarkLostMachine MarkKind = "lost_machine"
	// MarkAccountDisabled and MarkAccountDemoted mean that an account which has acted on the stop has lost its right to.
	MarkAccountDisabled MarkKind = "account_disabled"
	MarkAccountDemoted  MarkKind = "account_demoted"
)

// MaxMarks is the most marks of one record. It is part of the replicated behaviour.
const MaxMarks = 12

// Mark notes on each record of a stop something that puts it in doubt. Only the state machine sets it, from feature level 15 on.
// Times are Unix milliseconds.
type Mark struct {
	Kind MarkKind `cbor:"1,keyasint"`
	// Subject is the account, or the incident of the theft. Machine is the stolen one's name. A partner is told neither.
	Subject string `cbor:"2,keyasint,omitempty"`
	Machine string `cbor:"3,keyasint,omitempty"`
	// At is when the account lost its right, or when the machine was last in the right hands. It is 0 if nobody has said.
	At int64 `cbor:"4,keyasint,omitempty"`
	// ActedAt is the account's last act on the stop, or the stop's last change before the theft was known.
	ActedAt int64 `cbor:"5,keyasint,omitempty"`
}

// IsOfMachine reports whether the mark is about a stolen machine.
func (m Mark) IsOfMachine() bool { return m.Kind == MarkStolenMachine || m.Kind == MarkLostMachine }

// FindMark returns the record's first mark of a kind, or the zero value.
func (a *Adjudication) FindMark(kind MarkKind) Mark {
	return FindOrZero(a.Marks, func(m Mark) bool { return m.Kind == kind })
}

// BeforeMarkOf returns the record with the time of its last change before a theft was marked on it, since the mark is a change too.
func (a *Adjudication) BeforeMarkOf(incident CaseID) *Adjudication {
	before := *a
	if i := slices.IndexFunc(a.Marks, func(m Mark) bool { return m.Subject == string(incident) }); i >= 0 {
		before.ChangedAt = a.Marks[i].ActedAt
	}
	return &before
}

// Freedom is somebody's word that a person who was handed over is free again. Vigie itself knows nothing after a handover.
type Freedom struct {
	// By is the owner's account. It is "" if a post or another country has said so.
	By string `cbor:"1,keyasint,omitempty"`
	// At is when this cluster was told, in Unix milliseconds.
	At int64 `cbor:"2,keyasint"`
	// MetIn is the record or hit report of the later stop, if its post has met the person again.
	MetIn AdjudicationID `cbor:"3,keyasint,omitempty"`
}
