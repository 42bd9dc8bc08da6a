package passwordcost

import (
	"sync/atomic"

	"vigie/api/auth"
)

var isLowered atomic.Bool

// Get returns the costs of argon2id for new hashes.
func Get() auth.Params {
	if isLowered.Load() {
		return auth.Params{Memory: 64, Time: 1, Threads: 1}
	}
	return auth.DefaultParams()
}

// LowerForTests makes this process's new hashes cheap, and thus easy to guess.
func LowerForTests() { isLowered.Store(true) }
