package watchlist

// ListSource is what the cluster remembers of one owner's named list.
type ListSource struct {
	Owner Origin `cbor:"1,keyasint"`
	Name  string `cbor:"2,keyasint"`
	// Settings are the API's SourceSettings in JSON. The state machine only removes their answers, at an erasure.
	Settings []byte `cbor:"3,keyasint"`
	// Batch is the import that last changed the settings. Its undo puts Prior back, which is nil if there were none.
	Batch BatchID `cbor:"4,keyasint,omitempty"`
	Prior []byte  `cbor:"5,keyasint,omitempty"`
}
