//go:build !amd64 && !arm64

package fullcodes

import "vigie/index/face/kernel"

// newMultiplier returns the only multiplier of this architecture.
func newMultiplier(weights []int8, _ *kernel.Set) multiplier { return newPortableMultiplier(weights) }
