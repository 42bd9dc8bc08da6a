package watchlist

import "slices"

// AlertOverride makes an entry that singles nobody out alert on its name anyway. One
// administrator proposes it and another approves it. Times are Unix milliseconds.
type AlertOverride struct {
	Reason     string `cbor:"1,keyasint"`
	ProposedBy string `cbor:"2,keyasint"`
	ProposedAt int64  `cbor:"3,keyasint"`
	// ApprovedBy and ApprovedAt are zero until the second administrator agrees.
	ApprovedBy string `cbor:"4,keyasint,omitempty"`
	ApprovedAt int64  `cbor:"5,keyasint,omitempty"`
	// NameAlerts is Impact.NameAlerts as it was at the last step.
	NameAlerts float64 `cbor:"6,keyasint,omitempty"`
}

// OverrideStep is what an administrator does about an AlertOverride. In the entry's history it
// is the Op of the change.
type OverrideStep string

// The steps. Both a proposal and an override in force can be withdrawn.
const (
	OverridePropose  OverrideStep = "alert_propose"
	OverrideApprove  OverrideStep = "alert_approve"
	OverrideWithdraw OverrideStep = "alert_withdraw"
)

// InheritOverride gives a changed entry the override of the version before, which is nil for a
// new entry, in place of any other. The administrators decided on the false alerts of certain
// names, so the override, or its proposal, ends when the names change.
func (e *Entry) InheritOverride(old *Entry) {
	e.AlertOverride = nil
	if old != nil && slices.Equal(e.Names, old.Names) {
		e.AlertOverride = old.AlertOverride
	}
}

// AlertsAnyway reports whether two administrators have decided that the entry alerts on its
// name, however common that is.
func (e *Entry) AlertsAnyway() bool { return e.AlertOverride != nil && e.AlertOverride.ApprovedAt != 0 }
