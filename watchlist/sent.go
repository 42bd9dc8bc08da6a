package watchlist

// SentVersion is what a list or a program has last sent of an entry or a reported document, for a three-way merge with what it sends
// next. It is stored only where the item's history does not tell it, reaches no partner, and is erased with the item.
type SentVersion struct {
	Item EntryID `cbor:"1,keyasint"`
	// Revision is the one that the item had afterwards.
	Revision uint64 `cbor:"2,keyasint"`
	// Sender is the id that a program's reference stands for, or "" for the item's list.
	Sender EntryID `cbor:"3,keyasint,omitempty"`
	// Entry has no faces. Both are nil for a report that an undo has withdrawn. If no register has sent a report that a person has made,
	// Report is its first version without the id.
	Entry  *Entry            `cbor:"4,keyasint,omitempty"`
	Report *ReportedDocument `cbor:"5,keyasint,omitempty"`
}

// IsUndoneReport reports whether the version notes that an undo has withdrawn a report, so that nobody has found its document.
func (v SentVersion) IsUndoneReport() bool { return v.Item != "" && v.Entry == nil && v.Report == nil }

// IsUnsentReport reports whether the version notes that a person has made a report.
func (v SentVersion) IsUnsentReport() bool { return v.Report != nil && v.Report.ID == "" }
