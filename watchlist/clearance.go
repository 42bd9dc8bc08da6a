package watchlist

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"vigie/internal/texts"
	"vigie/watchlist/docnum"
)

// The bounds of a clearance. They are part of the replicated behaviour.
const (
	// MaxClearedDocuments is how many documents of one traveller a clearance knows.
	MaxClearedDocuments = 4
	// ClearanceSalt is the length of its salt, in bytes.
	ClearanceSalt = 32
	// MaxClearance is how long it holds at most, in milliseconds: a year. Whoever
	// decides on it looks at it again then.
	MaxClearance int64 = 366 * 24 * 3600 * 1000
)

// Clearance remembers that a traveller who came up for an entry is another person, so
// that they are not held up at each post again. It knows the traveller by the numbers of
// their documents, as hashes, and by nothing else. Times are Unix milliseconds.
type Clearance struct {
	// Adjudication is the record that it rests on; Entry the one that the traveller is
	// not.
	Adjudication AdjudicationID `json:"adjudication" cbor:"1,keyasint"`
	Entry        EntryID        `json:"entry" cbor:"2,keyasint"`
	// Salt is drawn for this clearance; Marks are what MarkDocument gives.
	Salt  []byte   `json:"-" cbor:"3,keyasint"`
	Marks [][]byte `json:"-" cbor:"4,keyasint"`
	// Misused tells that the wanted person uses the traveller's identity: the entry's
	// names and numbers are the traveller's, and only a face tells them apart. The entry
	// is left out of the traveller's leads when their face clearly does.
	Misused bool   `json:"misused,omitempty" cbor:"5,keyasint,omitempty"`
	Reason  string `json:"reason" cbor:"6,keyasint"`
	By      string `json:"by" cbor:"7,keyasint"`
	At      int64  `json:"at" cbor:"8,keyasint"`
	Until   int64  `json:"until" cbor:"9,keyasint"`
	// ByOwner tells that an administrator of the service that owns the entry decided. Only the state machine sets it.
	ByOwner bool `json:"by_owner,omitempty" cbor:"10,keyasint,omitempty"`
	// Unconfirmed tells that the clearance has come back with a restore, which may have lost its revocation. It hides no lead.
	Unconfirmed bool `json:"unconfirmed,omitempty" cbor:"11,keyasint,omitempty"`
	// Grounds are those on which the traveller was ruled out. Only the state machine sets them, from feature level 14 on.
	Grounds []Ground `json:"grounds,omitempty" cbor:"12,keyasint,omitempty"`
}

// EarlierClearance is what a record keeps of the clearance of a document that its traveller showed.
type EarlierClearance struct {
	At      int64    `cbor:"1,keyasint"`
	Grounds []Ground `cbor:"2,keyasint,omitempty"`
}

// MarkDocument is HMAC-SHA256 under the salt over the entry's id and the number as
// documents are compared. Numbers that are easily misread for one another differ.
func MarkDocument(salt []byte, entry EntryID, number string) []byte {
	m := hmac.New(sha256.New, salt)
	m.Write([]byte("vigie/clearance/1\n" + string(entry) + "\n" + docnum.Normalise(number)))
	return m.Sum(nil)
}

// Covers reports whether one of a traveller's documents is known to the clearance at a
// time.
func (c *Clearance) Covers(documents []Document, now int64) bool {
	return now < c.Until && slices.ContainsFunc(documents, func(d Document) bool {
		mark := MarkDocument(c.Salt, c.Entry, d.Number)
		return slices.ContainsFunc(c.Marks, func(m []byte) bool { return bytes.Equal(m, mark) })
	})
}

// Validate lists what is wrong with a clearance that is made at a time.
func (c *Clearance) Validate(now int64) ValidationError {
	k := &checker{}
	if len(c.Marks) == 0 {
		k.add("/documents", "required", "at least one document of the traveller")
	}
	k.count("/documents", len(c.Marks), MaxClearedDocuments)
	if len(c.Salt) != ClearanceSalt || slices.ContainsFunc(c.Marks, func(m []byte) bool { return len(m) != sha256.Size }) {
		k.add("/documents", "malformed", "documents are kept as hashes")
	}
	k.text("/reason", c.Reason, MaxNote, true)
	if utf8.RuneCountInString(c.Reason) < MinFamilyReason && len(k.errs) == 0 {
		k.add("/reason", "too_short", fmt.Sprintf("at least %d characters", MinFamilyReason))
	}
	if c.Until <= now || c.Until > now+MaxClearance {
		k.add("/until", "out_of_range", "a day ahead, within a year")
	}
	return k.errs
}

// Notice tells an officer that the traveller was found to be another person before.
func (c *Clearance) Notice() Advice {
	day := func(ms int64) string { return time.UnixMilli(ms).UTC().Format("02/01/2006") }
	a := texts.Get("clearance.ruled_out", day(c.At))
	if c.Misused {
		a = texts.Get("clearance.misused", day(c.At))
	}
	if c.Unconfirmed {
		return texts.Join(a, texts.Get("clearance.unconfirmed"))
	}
	return a
}

// Line tells an officer, without a word about the entry, when the traveller was ruled out.
func (c *Clearance) Line() Advice {
	day := time.UnixMilli(c.At).UTC().Format("02/01/2006")
	return texts.Get("clearance.line", day)
}
