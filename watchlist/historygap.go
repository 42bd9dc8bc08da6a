package watchlist

// GapState says how far a record is known to be whole although its cluster went back in time.
type GapState string

// The states of a gap.
const (
	// GapUnconfirmed means that no copy vouches for the record's last step.
	GapUnconfirmed GapState = "unconfirmed"
	// GapReturned means that an edge post has returned its copy, and that nobody has confirmed that post yet.
	GapReturned GapState = "returned"
	// GapConfirmed means that the post which returned its copy is confirmed.
	GapConfirmed GapState = "confirmed"
	// GapDecided means that a person has acted on the record since.
	GapDecided GapState = "decided"
)

// HistoryGap says that a restore or a recovery may have lost what was decided on a record. The zero value means no gap.
type HistoryGap struct {
	// From and Until bound the lost time, in Unix milliseconds. After several restores they bound all of it.
	From  int64    `cbor:"1,keyasint"`
	Until int64    `cbor:"2,keyasint"`
	State GapState `cbor:"3,keyasint"`
	// Post is the edge post that has returned its copy, or "".
	Post string `cbor:"4,keyasint,omitempty"`
	// Suspended holds what the gap has set aside, so that a copy can put it in force again.
	Suspended SuspendedHit `cbor:"5,keyasint,omitzero"`
	// IsUnannounced tells that the arrest note and the owner's report lack a change of the record.
	IsUnannounced bool `cbor:"6,keyasint,omitempty"`
}

// SuspendedHit holds the fields that a record had before a gap voided its confirmations.
type SuspendedHit struct {
	// Steps has one bit for each of those confirmations, by its place. It is 0 if nothing is suspended.
	Steps      uint64 `cbor:"1,keyasint"`
	DecidedAt  int64  `cbor:"2,keyasint,omitempty"`
	VoidedAt   int64  `cbor:"3,keyasint,omitempty"`
	EndUnclear bool   `cbor:"4,keyasint,omitempty"`
}

// Widen returns a gap that also covers a further lost time, and for which no copy vouches yet.
func (g HistoryGap) Widen(from, until int64) HistoryGap {
	if g.Until != 0 {
		from = min(from, g.From)
	}
	g.From, g.Until = from, max(until, g.Until)
	g.State, g.Post = GapUnconfirmed, ""
	return g
}
