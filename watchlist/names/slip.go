package names

import "iter"

// IsSlip reports whether one slip turns one word into the other.
func IsSlip(a, b string) bool {
	if len(a) < len(b) {
		a, b = b, a
	}
	if a == b || len(a) > len(b)+1 {
		return false
	}
	for b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	switch {
	case len(a) > len(b):
		return a[1:] == b
	case a[1:] == b[1:]:
		return true
	}
	return a[0] == b[1] && a[1] == b[0] && a[2:] == b[2:]
}

// ListSlips yields every word that one slip makes of a word, some of them twice. Each slice is valid until the next is yielded.
func ListSlips(word string) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		made := make([]byte, 0, len(word)+1)
		isWanted := true
		// replace puts letters in the place of word[from:to], if the word has that part.
		replace := func(from, to int, letters ...byte) {
			if !isWanted || to > len(word) || string(letters) == word[from:to] {
				return
			}
			made = append(made[:0], word[:from]...)
			made = append(made, letters...)
			made = append(made, word[to:]...)
			isWanted = yield(made)
		}
		for at := range len(word) + 1 {
			replace(at, at+1)
			if at+1 < len(word) {
				replace(at, at+2, word[at+1], word[at])
			}
			for letter := byte('a'); letter <= 'z'; letter++ {
				replace(at, at, letter)
				replace(at, at+1, letter)
			}
		}
	}
}
