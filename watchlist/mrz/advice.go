package mrz

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// The codes of ParseAt's errors, and AdviceCheck, which stands for a zone with
// wrong check digits as a whole.
const (
	CodeFormat    = "unknown_format"
	CodeLength    = "wrong_length"
	CodeCharacter = "bad_character"
	AdviceCheck   = "mrz_check_digit"
)

// AdviceExpired is the code of the advice on a document whose date of expiry has passed. It is
// no warning, since the zone was read right.
const AdviceExpired = "document_expired"

// AdviceChipUnverified is the code of the advice on a zone that comes from a document's chip.
const AdviceChipUnverified = "chip_signature_not_verified"

// Advice says in three languages what to do about a warning, about the wrong
// check digit of a field, or about an error's code; ok tells whether there is
// anything to do.
func Advice(code string) (a watchlist.Advice, ok bool) {
	a = texts.Find("mrz", code)
	return a, !a.IsZero()
}
