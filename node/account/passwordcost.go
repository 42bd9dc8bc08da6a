package account

import (
	"sync/atomic"
)

var isLowered atomic.Bool

// PasswordCost returns the costs of argon2id for new hashes.
func PasswordCost() Params {
	if isLowered.Load() {
		return Params{Memory: 64, Time: 1, Threads: 1}
	}
	return DefaultParams()
}

// LowerPasswordCostForTests makes this process's new hashes cheap, and thus easy to guess.
func LowerPasswordCostForTests() { isLowered.Store(true) }
