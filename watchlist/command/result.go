package command

import "vigie/watchlist"

// Code is the outcome of a command, decided by the state machine alone and so
// the same on every node.
type Code string

// The outcomes.
const (
	OK Code = "ok"
	// NotFound: the entry, report, user, key, token or batch does not exist.
	NotFound Code = "not_found"
	// Conflict: the stored revision, the calibration in force, or the version of the
	// table of spelling families is not the expected one (HTTP 412).
	Conflict Code = "revision_conflict"
	// Exists: the id or login is taken, or the calibration is in force already
	// (HTTP 409).
	Exists Code = "exists"
	// IdemMismatch: the idempotency key was used with another request (422).
	IdemMismatch Code = "idempotency_mismatch"
	// Invalid: the entry breaks a rule; Fields says which (HTTP 422).
	Invalid Code = "invalid"
	// ForeignOrigin: another country owns the entry (HTTP 403).
	ForeignOrigin Code = "foreign_origin"
	// BadTransition: the lifecycle does not allow the step (HTTP 409).
	BadTransition Code = "bad_transition"
	// Expired: the token is past its end (HTTP 403).
	Expired Code = "expired"
	// PeopleOnly: the actor is not the account of an administrator (HTTP 403).
	PeopleOnly Code = "people_only"
	// SamePerson: the one who proposed must not accept (HTTP 403).
	SamePerson Code = "same_person"
	// LastAdministrator: nobody could administer the cluster any more (HTTP 409).
	LastAdministrator Code = "last_administrator"
	// Duplicate: another entry of the same owner has the same document; Fields names it
	// (HTTP 409).
	Duplicate Code = "duplicate_person"
	// AtHome: this cluster is an edge post, and only its home writes that (HTTP 403).
	AtHome Code = "at_home"
	// FeedRefused: the part of a partner's feed does not hold; Reason says why.
	FeedRefused Code = "feed_refused"
)

// Result is what applying a command gave.
type Result struct {
	// Index is the raft index of the command (of the first try, when Replayed).
	Index uint64 `cbor:"1,keyasint"`
	Code  Code   `cbor:"2,keyasint"`
	// Entry and Revision are set for entry commands, Revision for accounts too; it is also
	// the stored one on Conflict.
	Entry    watchlist.EntryID `cbor:"3,keyasint,omitempty"`
	Revision uint64            `cbor:"4,keyasint,omitempty"`
	// Replayed tells that an idempotency key answered, and nothing was written.
	Replayed bool `cbor:"5,keyasint,omitempty"`
	// Fields lists what is wrong when Code is Invalid.
	Fields watchlist.ValidationError `cbor:"6,keyasint,omitempty"`
	// Items are the results of a batch, in its order.
	Items []Result `cbor:"7,keyasint,omitempty"`
	// More tells that a BatchUndo stopped at its limit of entries: send it again
	// (under another idempotency key) until More is false.
	More bool `cbor:"8,keyasint,omitempty"`
	// Report is set for commands on reported documents, in place of Entry.
	Report watchlist.ReportID `cbor:"9,keyasint,omitempty"`
	// Change is the number of a change to the table of spelling families. Revision is
	// then the version that the table has, also on Conflict.
	Change uint64 `cbor:"10,keyasint,omitempty"`
	// Reason is why a part of a feed was refused (docs/feed-format.md, section 10). For a verdict or a measure it is the
	// watchlist.Ending of the entry.
	Reason string `cbor:"14,keyasint,omitempty"`
	// Adjudication is the record that a finding went to, Status how it stands by now;
	// Awaits, that another person must confirm.
	Adjudication watchlist.AdjudicationID `cbor:"16,keyasint,omitempty"`
	Status       watchlist.Verdict        `cbor:"17,keyasint,omitempty"`
	Awaits       bool                     `cbor:"18,keyasint,omitempty"`
	// Twin is the entry that has the same document, on Duplicate.
	Twin watchlist.EntryID `cbor:"21,keyasint,omitempty"`
	// Single: the record is a hit by the word of one person.
	Single bool `cbor:"20,keyasint,omitempty"`
	// Case is the case that was opened or changed.
	Case watchlist.CaseID `cbor:"19,keyasint,omitempty"`
	// Held says what a removed partner's list was, until the last of it is deleted.
	Held *ReceivedHeld `cbor:"15,keyasint,omitempty"`
	// WasWithdrawn marks the item of an undo whose entry the batch had withdrawn. With OK the entry is listed again.
	WasWithdrawn bool `cbor:"22,keyasint,omitempty"`
}

// ReceivedHeld says what a cluster held of a partner when the partner was removed. The
// roots are those that the partner had signed.
type ReceivedHeld struct {
	Feed string `cbor:"1,keyasint"`
	// Epoch, Size and Root are of the leaves that were taken over, State is the root of
	// the live records that were held.
	Epoch uint64 `cbor:"2,keyasint"`
	Size  uint64 `cbor:"3,keyasint"`
	Root  []byte `cbor:"4,keyasint"`
	State []byte `cbor:"5,keyasint"`
	// Entries and Reports count the copies, Left the records that are not deleted yet.
	Entries uint64 `cbor:"6,keyasint"`
	Reports uint64 `cbor:"7,keyasint"`
	Left    uint64 `cbor:"8,keyasint"`
	// VerifiedAt is when the partner had signed the state that was held, At when it
	// was removed, Unix milliseconds.
	VerifiedAt int64 `cbor:"9,keyasint,omitempty"`
	At         int64 `cbor:"10,keyasint"`
}
