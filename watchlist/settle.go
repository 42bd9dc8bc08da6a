package watchlist

import "vigie/internal/texts"

// Adjustment corrects the sum of a candidate's lines where they depend on one
// another: what two lines say together, for or against, is less than what each says
// alone.
type Adjustment struct {
	// Code is a stable reason code of package matcher, and Reason the same in one
	// plain sentence, in French.
	Code string `json:"code"`
	// LLR is what is added to the sum, log10.
	LLR    float64 `json:"llr"`
	Reason string  `json:"reason"`
}

// Settle names something that is not known yet and would tell whether a candidate
// is the traveller.
type Settle struct {
	// Code is one of the Settle* codes.
	Code string
	// Advice says what to ask for.
	Advice Advice
}

// What would settle a lead, the most telling first.
const (
	SettlePhotoOfTraveller      = "photo_of_traveller"
	SettleBetterPhoto           = "better_photo"
	SettleHolderOfDocument      = "holder_of_document"
	SettleDocumentOfTraveller   = "document_of_traveller"
	SettleBirthOfTraveller      = "birth_of_traveller"
	SettleNameOfTraveller       = "name_of_traveller"
	SettleParentsOfTraveller    = "parents_of_traveller"
	SettleBirthPlaceOfTraveller = "birthplace_of_traveller"
	SettlePhotoOfListed         = "photo_of_listed"
	SettleBirthOfListed         = "birth_of_listed"
	SettleDocumentOfListed      = "document_of_listed"
	SettleParentsOfListed       = "parents_of_listed"
)

// SettleAdvice words a Settle* code in three languages; ok is false for another
// code.
func SettleAdvice(code string) (a Advice, ok bool) {
	a = texts.Find("settle", code)
	return a, !a.IsZero()
}
