package watchlist

// ClockDoubt says that a node's clock disagrees with the time that the node goes by. Both are Unix milliseconds, and both are 0
// without a doubt.
//
// Where Machine is the later, no witness supports it, and nothing ends by it. Where it is the earlier, either the clock is behind,
// or the cluster's time has leapt and entries that still hold may be missing.
type ClockDoubt struct {
	Machine int64 `json:"machine" cbor:"1,keyasint"`
	Trusted int64 `json:"trusted" cbor:"2,keyasint"`
}

// IsZero reports whether there is no doubt.
func (d ClockDoubt) IsZero() bool { return d == ClockDoubt{} }

// MayHaveEnded reports whether an end, in Unix milliseconds, has come only by the clock that is in doubt.
func (d ClockDoubt) MayHaveEnded(end int64) bool { return d.Trusted < end && end <= d.Machine }
