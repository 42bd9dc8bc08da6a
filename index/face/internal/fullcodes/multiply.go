package fullcodes

// A multiplier writes the inner products of a query's weights with the codes of the first rows of a block.
type multiplier func(block []uint64, rows int, products *[blockRows]int32)

// newPortableMultiplier takes four products with each 64-bit multiplication. One factor holds four codes in fields of 16 bits, and
// the other their weights in reverse order, so that the highest field of the result is the sum of the four products.
// No field overflows, since 16·15·127 < 2¹⁵.
func newPortableMultiplier(weights []int8) multiplier {
	const (
		everyFourthCode = 0x000f_000f_000f_000f
		// carry gives back what negative lower fields borrow from the highest one.
		carry = 1 << 47
	)
	packed := make([][4]uint64, len(weights)/wordDims)
	for dim, weight := range weights {
		field := dim % wordDims / 4
		packed[dim/wordDims][dim%4] += uint64(weight) << (48 - 16*field)
	}
	return func(block []uint64, rows int, products *[blockRows]int32) {
		clear(products[:])
		for i, w := range packed {
			for row, word := range block[i*blockRows:][:rows] {
				sum := (word & everyFourthCode) * w[0]
				sum += (word >> 4 & everyFourthCode) * w[1]
				sum += (word >> 8 & everyFourthCode) * w[2]
				sum += (word >> 12 & everyFourthCode) * w[3]
				products[row] += int32(int64(sum+carry) >> 48)
			}
		}
	}
}
