package command

import "vigie/watchlist"

// Reencode adds a second encoder's values to the templates of stored photos, or replaces those of another second encoder.
// It is nobody's change of an entry: revision, dates and history stay, and so do the first encoder's values. Each item
// stands alone and has its own result.
type Reencode struct {
	// Model is the composite model that the templates get.
	Model string          `cbor:"1,keyasint"`
	Items []ReencodeEntry `cbor:"2,keyasint"`
}

// ReencodeEntry holds the re-encoded faces of one entry. All of them are written, or none.
type ReencodeEntry struct {
	Entry watchlist.EntryID `cbor:"1,keyasint"`
	Faces []ReencodeFace    `cbor:"2,keyasint"`
}

// ReencodeFace holds the second encoder's values for a face that still has this Photo and a template of IfModel.
type ReencodeFace struct {
	ID      string           `cbor:"1,keyasint"`
	Photo   watchlist.BlobID `cbor:"2,keyasint"`
	IfModel string           `cbor:"3,keyasint"`
	// Values are encoded like a template.
	Values []byte `cbor:"4,keyasint"`
	// Quality replaces that of a face without a unified score. With it, Values may be empty, and the template then stays.
	Quality *watchlist.FaceQuality `cbor:"5,keyasint,omitempty"`
}
