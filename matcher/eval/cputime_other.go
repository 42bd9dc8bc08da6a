//go:build !linux

package eval

import "time"

// ProcessTime tells nothing here.
func ProcessTime(int) (user, system time.Duration, err error) { return 0, 0, nil }
