package watchlist

// MaxErase is how many records one command erases.
const MaxErase = 256

// Erasure says that a record was erased: what a court may ask for, and nothing of what
// the record said.
type Erasure struct {
	// Record is the id of the entry or of the reported document.
	Record string `cbor:"1,keyasint"`
	// Report tells that it was a reported document.
	Report bool `cbor:"2,keyasint,omitempty"`
	// At is Unix milliseconds, Index the raft index: what lies on a disk as of an
	// earlier one may still hold the record.
	At    int64  `cbor:"3,keyasint"`
	Index uint64 `cbor:"4,keyasint"`
	// By is the account or node, Reason its words.
	By     string `cbor:"5,keyasint"`
	Reason string `cbor:"6,keyasint"`
	// Revision was its last one.
	Revision uint64 `cbor:"7,keyasint"`
}

// Ended reports whether an entry counts no more, for good: it was withdrawn, or its end
// date has passed at now, Unix milliseconds. Only then it may be erased.
func (e *Entry) Ended(now int64) bool { return e.Status == StatusWithdrawn || e.ExpiresAt <= now }

// Ended reports whether a report counts no more, for good.
func (r *ReportedDocument) Ended(now int64) bool { return r.Withdrawn || r.KeepUntil <= now }

// KeepTakenOff is how long after an erasure its digests are kept: five years, in milliseconds.
const KeepTakenOff int64 = 1826 * 24 * 3600 * 1000

// TakenOff holds keyed digests of a withdrawn and erased entry, by which later editions of its list recognise the person's row.
// For a reported document that was found, Entry is the report's id.
type TakenOff struct {
	Entry   EntryID  `cbor:"1,keyasint"`
	Digests []uint64 `cbor:"2,keyasint"`
}
