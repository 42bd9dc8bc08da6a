package clock

import "time"

const (
	// MaxOffset is how far a clock may differ from the others and still be trusted. Clocks without NTP drift by
	// seconds a day; a wrong year, month or time zone is more than this.
	MaxOffset = 10 * time.Minute
	// UnknownAge stands for an age that cannot be determined. No list is older.
	UnknownAge = 100 * 365 * 24 * time.Hour
)

// Contradicts reports whether the clock reading wall lies more than MaxOffset before last, a time known to have
// passed. Both are Unix milliseconds. The usual cause is a dead clock battery.
func Contradicts(wall, last int64) bool { return wall < last-MaxOffset.Milliseconds() }

// Millis converts milliseconds to a Duration, saturating instead of overflowing.
func Millis(ms int64) time.Duration {
	const most = int64(1<<63-1) / int64(time.Millisecond)
	return time.Duration(max(-most, min(ms, most))) * time.Millisecond
}
