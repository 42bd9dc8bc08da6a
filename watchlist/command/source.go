package command

import "vigie/watchlist"

// SourcePut stores the settings with which a batch has read an edition of a named list. Empty settings forget the list.
type SourcePut struct {
	Owner    watchlist.Origin  `cbor:"1,keyasint"`
	Name     string            `cbor:"2,keyasint"`
	Batch    watchlist.BatchID `cbor:"3,keyasint"`
	Settings []byte            `cbor:"4,keyasint,omitempty"`
}

// EditionUndo is a BatchUndo that leaves some entries withdrawn, because their persons have newer entries.
type EditionUndo struct {
	Undo       BatchUndo           `cbor:"1,keyasint"`
	Superseded []watchlist.EntryID `cbor:"2,keyasint"`
	// Only limits the undo to these entries, and leaves the settings of the batch's list. It needs PartsLevel.
	Only []watchlist.EntryID `cbor:"3,keyasint,omitempty"`
}
