package biographic

import (
	"math/bits"
	"slices"
	"strings"

	"vigie/watchlist/names"
)

// slipIndex finds the spellings that are one slip from a word. It files each spelling under its beginning and under its end. One
// letter stands between the two, so that any slip, also a swap, leaves one of them as it is.
type slipIndex map[wordHalf][]filedSpelling

// wordHalf is the beginning or the end of the spellings of one length.
type wordHalf struct {
	text   string
	length int32
	isEnd  bool
}

// filedSpelling has the set of a spelling's letters beside it, which rules most spellings out unread.
type filedSpelling struct {
	letters  uint32
	spelling *spelling
}

// splitHalves gives the keys of the spellings of a length that begin or end like text. The length is at most one more than text's.
func splitHalves(text string, length int) [2]wordHalf {
	return [2]wordHalf{{text[:(length-1)/2], int32(length), false}, {text[len(text)-length/2:], int32(length), true}}
}

func collectLetters(text string) (set uint32) {
	for i := range len(text) {
		set |= 1 << (text[i] % 32)
	}
	return set
}

func (x slipIndex) add(s *spelling) {
	for _, half := range splitHalves(s.raw.Text, len(s.raw.Text)) {
		x[half] = append(x[half], filedSpelling{collectLetters(s.raw.Text), s})
	}
}

func (x slipIndex) remove(s *spelling) {
	for _, half := range splitHalves(s.raw.Text, len(s.raw.Text)) {
		rest := slices.DeleteFunc(x[half], func(f filedSpelling) bool { return f.spelling == s })
		// The key may be a part of the spelling, which must not outlive its last entry.
		delete(x, half)
		if len(rest) > 0 {
			half.text = strings.Clone(half.text)
			x[half] = rest
		}
	}
}

// find returns the spellings that are one slip from text, some of them twice.
func (x slipIndex) find(text string) (found []*spelling) {
	const mostChanged = 2 // A replaced letter leaves the set, and another enters it.
	letters := collectLetters(text)
	for length := max(1, len(text)-1); length <= len(text)+1; length++ {
		for _, half := range splitHalves(text, length) {
			for _, f := range x[half] {
				if bits.OnesCount32(f.letters^letters) <= mostChanged && names.IsSlip(text, f.spelling.raw.Text) {
					found = append(found, f.spelling)
				}
			}
		}
	}
	return found
}
