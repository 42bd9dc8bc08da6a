//go:build amd64 || arm64

package fullcodes

// splitWeights returns for each word of a row the weights of its even dimensions, then those of its odd ones.
func splitWeights(weights []int8) [][2][wordDims / 2]int8 {
	split := make([][2][wordDims / 2]int8, len(weights)/wordDims)
	for dim, weight := range weights {
		split[dim/wordDims][dim%2][dim%wordDims/2] = weight
	}
	return split
}
