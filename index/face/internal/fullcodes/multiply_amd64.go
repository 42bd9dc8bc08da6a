package fullcodes

import "vigie/index/face/kernel"

// newMultiplier returns the multiplier for the kernels of k.
func newMultiplier(weights []int8, k *kernel.Set) multiplier {
	if k.Name() != "avx2" {
		return newPortableMultiplier(weights)
	}
	split := splitWeights(weights)
	// The kernel also reads rows that are still being written. Nobody uses their products.
	return func(block []uint64, _ int, products *[blockRows]int32) {
		multiplyAVX2(&block[0], &split[0][0][0], len(block)/blockRows, &products[0])
	}
}

// multiplyAVX2 multiplies a whole block. weights is the result of splitWeights.
//
//go:noescape
func multiplyAVX2(block *uint64, weights *int8, words int, products *int32)
