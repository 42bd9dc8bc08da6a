package fullcodes

import "vigie/index/face/kernel"

// newMultiplier returns the multiplier for the kernels of k.
func newMultiplier(weights []int8, k *kernel.Set) multiplier {
	if k.Name() != "avx2" {
		return newPortableMultiplier(weights)
	}
	split := make([][2][wordDims / 2]int8, len(weights)/wordDims)
	for dim, weight := range weights {
		split[dim/wordDims][dim%2][dim%wordDims/2] = weight
	}
	// The kernel also reads rows that are still being written. Nobody uses their products.
	return func(block []uint64, _ int, products *[blockRows]int32) {
		multiplyAVX2(&block[0], &split[0][0][0], len(block)/blockRows, &products[0])
	}
}

// multiplyAVX2 multiplies a whole block. For each word of a row, weights holds those of the even dimensions, then those of the odd ones.
//
//go:noescape
func multiplyAVX2(block *uint64, weights *int8, words int, products *int32)
