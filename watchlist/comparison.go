package watchlist

// Agreement says how a field of a traveller compares with that of an entry.
type Agreement string

// The agreements.
const (
	AgreementSame      Agreement = "same"
	AgreementSimilar   Agreement = "similar"
	AgreementDifferent Agreement = "different"
	// AgreementUnknown means that one side has no value, or none that can be compared.
	AgreementUnknown Agreement = "unknown"
)

// FieldComparison sets one field of a referred traveller beside that of the entry.
type FieldComparison struct {
	// Field is name, birth, birth_place, sex, nationality, father, mother or document.
	Field     string    `json:"field"`
	Traveller []string  `json:"traveller,omitempty"`
	Entry     []string  `json:"entry,omitempty"`
	Agreement Agreement `json:"agreement"`
	// Stated tells that the parent or birthplace is the traveller's word, and was not read from a document.
	Stated bool `json:"stated,omitempty"`
	// Note says which alias matched, or how the two sides differ. It is zero where the agreement says all.
	Note Advice `json:"-"`
}
