package watchlist

// MaxSourceAnswers is the most answers that a list remembers, so that its settings fit one command.
const MaxSourceAnswers = 2000

// SourceSettings say how the editions of a named list are read. They are the contract's SourceSettings.
type SourceSettings struct {
	All       bool `cbor:"1,keyasint,omitempty"`
	AllSheets bool `cbor:"2,keyasint,omitempty"`
	// Answers say who is wanted, by digests of the questions.
	Answers   map[string]bool   `cbor:"3,keyasint,omitempty"`
	Columns   map[string]string `cbor:"4,keyasint,omitempty"`
	DateOrder string            `cbor:"5,keyasint,omitempty"`
	// HeadersDigest stands for the headers under which the numbers in Columns hold.
	HeadersDigest string            `cbor:"6,keyasint,omitempty"`
	Only          []string          `cbor:"7,keyasint,omitempty"`
	Set           map[string]string `cbor:"8,keyasint,omitempty"`
	Sheets        []string          `cbor:"9,keyasint,omitempty"`
	// SheetsDigest stands for the sheets among which Sheets or AllSheets chose.
	SheetsDigest string            `cbor:"10,keyasint,omitempty"`
	Values       map[string]string `cbor:"11,keyasint,omitempty"`
}

// ListSource is what the cluster remembers of one owner's named list.
type ListSource struct {
	Owner    Origin         `cbor:"1,keyasint"`
	Name     string         `cbor:"2,keyasint"`
	Settings SourceSettings `cbor:"3,keyasint"`
	// Batch is the import that last changed the settings. Its undo puts Prior back, which is nil if there were none.
	Batch BatchID         `cbor:"4,keyasint,omitempty"`
	Prior *SourceSettings `cbor:"5,keyasint,omitempty"`
}
