package command

// ClockReset sets the cluster's time back after a wrong clock has carried it ahead. No other command lets that time fall. The result
// is Conflict if the leader's clock is still ahead.
type ClockReset struct {
	// To is the true time, in Unix milliseconds.
	To int64 `cbor:"1,keyasint"`
}
