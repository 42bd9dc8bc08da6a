//go:build !linux

package clock

import "time"

// ReadBootID returns "", so every start counts as one after a power cut.
func ReadBootID() string { return "" }

// ReadSynchronised knows of no time server.
func ReadSynchronised() (time.Time, bool) { return time.Time{}, false }
