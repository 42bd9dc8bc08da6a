package watchlist

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
)

// EntryID names one watchlist entry: "<ORIGIN>-<uuidv7>", for instance
// "SEN-0192f0c1-…". The origin is the ISO 3166-1 alpha-3 country that owns the
// entry, or an ICAO Doc 9303 issuer code of an organisation.
type EntryID string

// QueryID names one match query; it ties the lead to its audit event.
type QueryID string

// NodeID is the stable UUID of one node, as raft knows it.
type NodeID string

// UserID names one account of a person.
type UserID string

// KeyID names one API key of a machine.
type KeyID string

// BlobID is the lower-case hexadecimal SHA-256 of a photo's stored bytes.
type BlobID string

// BatchID names one import batch.
type BatchID string

// Country is an ISO 3166-1 alpha-3 code or an ICAO Doc 9303 part 3 code such as
// "D", "UTO", "XPO" or "XEC": one to three capital letters.
type Country string

// NewEntryID joins an origin and a lower-case UUID. It does not check them; use
// Valid.
func NewEntryID(origin Country, uuid string) EntryID {
	return EntryID(string(origin) + "-" + uuid)
}

// Origin returns the country part, or "" when the id is malformed.
func (id EntryID) Origin() Country {
	c, _, ok := strings.Cut(string(id), "-")
	if !ok {
		return ""
	}
	return Country(c)
}

// Valid reports whether the id has the form "<ORIGIN>-<uuid>".
func (id EntryID) Valid() bool {
	c, u, ok := strings.Cut(string(id), "-")
	return ok && Country(c).Valid() && validUUID(u)
}

// Valid reports whether c has the form of a country code; it does not check
// that the code is assigned.
func (c Country) Valid() bool {
	for i := range len(c) {
		if c[i] < 'A' || c[i] > 'Z' {
			return false
		}
	}
	return len(c) >= 1 && len(c) <= 3
}

// Valid reports whether b is 64 lower-case hexadecimal digits.
func (b BlobID) Valid() bool { return len(b) == 64 && hexDigits(string(b)) }

// validUUID reports whether s is a lower-case UUID with a version and the usual variant.
func validUUID(s string) bool {
	return len(s) == 36 && s[8] == '-' && s[13] == '-' && s[18] == '-' && s[23] == '-' &&
		hexDigits(s[:8]) && hexDigits(s[9:13]) && hexDigits(s[14:18]) && hexDigits(s[19:23]) && hexDigits(s[24:]) &&
		s[14] != '0' && (s[19] == '8' || s[19] == '9' || s[19] == 'a' || s[19] == 'b')
}

// hexDigits reports whether s has lower-case hexadecimal digits alone. By hand, since an
// import asks several times for each entry on every node.
func hexDigits(s string) bool {
	for i := range len(s) {
		if c := s[i]; (c < '0' || c > '9') && (c < 'a' || c > 'f') {
			return false
		}
	}
	return true
}

// FieldError says which field of an input is wrong and which rule it breaks. It
// never carries the rejected value, which may be personal data.
type FieldError struct {
	// Pointer is an RFC 6901 JSON pointer into the input, such as "/names/0/full".
	Pointer string `json:"pointer" cbor:"1,keyasint"`
	// Code is a stable machine code, such as "required" or "out_of_range".
	Code string `json:"code" cbor:"2,keyasint"`
	// Detail is one plain English sentence, without the rejected value.
	Detail string `json:"detail" cbor:"3,keyasint"`
}

// Error implements error.
func (e FieldError) Error() string {
	return fmt.Sprintf("%s: %s (%s)", e.Pointer, e.Detail, e.Code)
}

// ValidationError lists every field that is wrong, in the order of the input.
type ValidationError []FieldError

// Error implements error.
func (v ValidationError) Error() string {
	return strings.Join(Map(v, FieldError.Error), "; ")
}

// Digest returns the SHA-256 of data as 64 hexadecimal digits in lower case.
func Digest(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
