package watchlist

// AlertOverride makes an entry that singles nobody out alert on its name anyway. One
// administrator proposes it and another approves it. Times are Unix milliseconds.
type AlertOverride struct {
	Reason     string `cbor:"1,keyasint"`
	ProposedBy string `cbor:"2,keyasint"`
	ProposedAt int64  `cbor:"3,keyasint"`
	// ApprovedBy and ApprovedAt are zero until the second administrator agrees.
	ApprovedBy string `cbor:"4,keyasint,omitempty"`
	ApprovedAt int64  `cbor:"5,keyasint,omitempty"`
}

// AlertsAnyway reports whether two administrators have decided that the entry alerts on its
// name, however common that is.
func (e *Entry) AlertsAnyway() bool { return e.AlertOverride != nil && e.AlertOverride.ApprovedAt != 0 }
