package watchlist

// SentVersion is what a list or a program has last sent of an entry or a reported document, for a three-way merge with what it sends
// next. It is stored only where the item's history does not tell it, reaches no partner, and is erased with the item.
type SentVersion struct {
	Item EntryID `cbor:"1,keyasint"`
	// Revision is the one that the item had afterwards.
	Revision uint64 `cbor:"2,keyasint"`
	// Sender is the id that a program's reference stands for, or "" for the item's list.
	Sender EntryID `cbor:"3,keyasint,omitempty"`
	// Entry has no faces. Both are nil for a report that an undo has withdrawn.
	Entry  *Entry            `cbor:"4,keyasint,omitempty"`
	Report *ReportedDocument `cbor:"5,keyasint,omitempty"`
}
