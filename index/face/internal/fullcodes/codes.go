package fullcodes

import (
	"math"
	"runtime"
	"unsafe"

	"vigie/index/face/codes"
	"vigie/index/face/mem"
)

const (
	// blockRows is the number of rows whose words are interleaved in a block.
	blockRows = codes.Lanes
	// wordDims is the number of dimensions in a 64-bit word. The first takes the lowest four bits.
	wordDims = 16
	// zeroCode stands for 0, and topCode is the largest code.
	zeroCode = 8
	topCode  = 15
	// stepsToLargest is the number of steps from 0 to a row's largest value. Cutting that value a little makes all steps finer.
	stepsToLargest = 8.5
)

// Codes holds the codes of up to a fixed number of rows, outside the Go heap.
type Codes struct {
	region *mem.Region
	// words holds blocks: the first word of each row of the block, then the second word of each, and so on.
	words    []uint64
	terms    []rowTerms
	rowWords int
	rows     int // belongs to the goroutine that appends
}

// rowTerms is what the bound needs of a row beside its code: s, ‖x‖² and e.
type rowTerms struct {
	step, squaredNorm, codingError float32
}

// RowBytes returns the size of the code of a row with dim dimensions.
func RowBytes(dim int) int { return dim/2 + int(unsafe.Sizeof(rowTerms{})) }

// New returns empty codes. dim is a positive multiple of 16, and capacity a positive multiple of codes.Lanes.
func New(dim, capacity int) *Codes {
	region := mem.New(capacity * RowBytes(dim))
	memory := region.Bytes()
	c := &Codes{region: region, rowWords: dim / wordDims}
	c.words = unsafe.Slice((*uint64)(unsafe.Pointer(&memory[0])), capacity*c.rowWords)
	c.terms = unsafe.Slice((*rowTerms)(unsafe.Pointer(&memory[8*len(c.words)])), capacity)
	return c
}

// Populate asks for the memory of all rows ahead of their Append, as mem.Region.Populate does.
func (c *Codes) Populate(stop func() bool) { c.region.Populate(true, stop) }

// Append codes x as the next row. It touches no byte of another row.
func (c *Codes) Append(x []float32) {
	defer runtime.KeepAlive(c.region)
	row := c.rows
	c.rows++
	squaredNorm, largest := measureVector(x)
	if !isInRange(squaredNorm) {
		c.terms[row] = rowTerms{codingError: float32(math.Inf(1))}
		return
	}
	step := float32(largest / stepsToLargest)
	block := c.findBlock(row)
	squaredError := 0.0
	for i := range c.rowWords {
		word, wordError := encodeWord((*[wordDims]float32)(x[i*wordDims:]), float64(step))
		block[i*blockRows+row%blockRows] = word
		squaredError += wordError
	}
	c.terms[row] = rowTerms{step: step, squaredNorm: float32(squaredNorm), codingError: float32(math.Sqrt(squaredError))}
}

// findBlock returns the block that holds a row.
func (c *Codes) findBlock(row int) []uint64 {
	size := blockRows * c.rowWords
	return c.words[row/blockRows*size:][:size]
}

// encodeWord rounds each value to its nearest code.
func encodeWord(values *[wordDims]float32, step float64) (word uint64, squaredError float64) {
	perStep := 1 / step
	for _, v := range values {
		code := int(float64(v)*perStep + (zeroCode + 0.5))
		code = min(max(code, 0), topCode)
		rest := float64(v) - step*float64(code-zeroCode)
		squaredError += rest * rest
		word = word>>4 | uint64(code)<<60
	}
	return word, squaredError
}

// measureVector returns the squared norm of x and its largest absolute value.
func measureVector(x []float32) (squaredNorm, largest float64) {
	// Without their sign, floats have the order of their bits, and integers are compared faster.
	const sign = 1 << 31
	var bits uint32
	for _, v := range x {
		squaredNorm += float64(v) * float64(v)
		bits = max(bits, math.Float32bits(v)&^sign)
	}
	return squaredNorm, float64(math.Float32frombits(bits))
}

// isInRange reports whether the proof covers a vector of this squared norm.
func isInRange(squaredNorm float64) bool { return squaredNorm >= 1e-20 && squaredNorm <= 1e20 }
