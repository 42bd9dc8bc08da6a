package watchlist

// EntryChange is one change of an entry by its owner: who made it, when, why, and what the
// entry was before. It lives as long as the entry and is erased with it.
type EntryChange struct {
	Entry EntryID `cbor:"1,keyasint"`
	// Revision is the one that the change made.
	Revision uint64 `cbor:"2,keyasint"`
	// Op is a command.Op, an OverrideStep, or ChangeUndo.
	Op string `cbor:"3,keyasint"`
	// At is stamped time, Unix milliseconds; By is the principal's id.
	At int64  `cbor:"4,keyasint"`
	By string `cbor:"5,keyasint"`
	// Reason is "" when none was given, Batch when the change was no import's.
	Reason string  `cbor:"6,keyasint,omitempty"`
	Batch  BatchID `cbor:"7,keyasint,omitempty"`
	// Before is nil for a new entry. Of its faces only ids and dates are kept: a photo
	// that was taken out is gone.
	Before *Entry `cbor:"8,keyasint,omitempty"`
}

// Creation is what an entry itself tells of its first change, at CreatedAt. There are as many as
// entries, and most change never again. It stays as it was made.
type Creation struct {
	// As in EntryChange.
	Op     string  `cbor:"1,keyasint"`
	By     string  `cbor:"2,keyasint"`
	Reason string  `cbor:"3,keyasint,omitempty"`
	Batch  BatchID `cbor:"4,keyasint,omitempty"`
}

// Created is the change that made the entry, if the entry tells.
func (e *Entry) Created() (c EntryChange, ok bool) {
	if e.Creation == nil {
		return c, false
	}
	return EntryChange{
		Entry: e.ID, Revision: 1, Op: e.Creation.Op, At: e.CreatedAt, By: e.Creation.By, Reason: e.Creation.Reason, Batch: e.Creation.Batch,
	}, true
}

// ChangeUndo is the Op of an import that was taken back.
const ChangeUndo = "undo"
