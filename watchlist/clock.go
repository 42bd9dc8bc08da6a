package watchlist

import (
	"encoding/json"
	"time"

	"vigie/internal/texts"
)

// ExpiryNotice is how long before its end a certificate or key is announced.
const ExpiryNotice = 31 * 24 * time.Hour

// ClockDoubt says that a node's clock disagrees with the time that the node goes by. Both are Unix milliseconds, and both are 0
// without a doubt.
//
// Where Machine is the later, no witness supports it, and nothing ends by it. Where it is the earlier, either the clock is behind,
// or the cluster's time has leapt and entries that still hold may be missing.
type ClockDoubt struct {
	Machine int64 `json:"machine" cbor:"1,keyasint"`
	Trusted int64 `json:"trusted" cbor:"2,keyasint"`
}

// UnmarshalJSON also reads the RFC 3339 times of the API, whose stamps Go clients decode into a ListStamp.
func (d *ClockDoubt) UnmarshalJSON(text []byte) error {
	var times struct{ Machine, Trusted time.Time }
	if json.Unmarshal(text, &times) == nil && !times.Machine.IsZero() {
		d.Machine, d.Trusted = times.Machine.UnixMilli(), times.Trusted.UnixMilli()
		return nil
	}
	type plain ClockDoubt
	return json.Unmarshal(text, (*plain)(d))
}

// IsZero reports whether there is no doubt.
func (d ClockDoubt) IsZero() bool { return d == ClockDoubt{} }

// MayHaveEnded reports whether an end, in Unix milliseconds, has come only by the clock that is in doubt.
func (d ClockDoubt) MayHaveEnded(end int64) bool { return d.Trusted < end && end <= d.Machine }

func formatMinute(millis int64) string {
	return time.UnixMilli(millis).UTC().Format("2006-01-02 15:04 UTC")
}

// Notice says what the doubt means for whoever reads an answer.
func (d ClockDoubt) Notice() Advice {
	machine, trusted := formatMinute(d.Machine), formatMinute(d.Trusted)
	times := texts.Get("clock.times", machine, trusted)
	if d.Machine < d.Trusted {
		return texts.Join(times, texts.Get("clock.may_miss"))
	}
	return texts.Join(times, texts.Get("clock.hides_nothing"))
}

// Remedy says how an administrator ends the doubt.
func (d ClockDoubt) Remedy() Advice {
	command := "vigie clock confirm " + time.UnixMilli(d.Machine).UTC().Format(time.DateOnly)
	if d.Machine < d.Trusted {
		command = "vigie clock reset"
	}
	return texts.Get("clock.remedy", command)
}

// MayHaveExpiredAdvice takes the place of the action of an entry or report for which ClockDoubt.MayHaveEnded holds.
func MayHaveExpiredAdvice() Advice {
	return texts.Get("clock.may_have_expired")
}
