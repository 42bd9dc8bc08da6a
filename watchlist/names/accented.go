package names

import (
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// endOfAccented is the first character after Latin-1 and Latin Extended-A.
const endOfAccented = 0x180

func isAccented(r rune) bool { return r >= 'À' && r < endOfAccented && unicode.IsLetter(r) }

// foldedLetter is a letter in the three spellings of Raw, and without its accent.
type foldedLetter struct {
	text, rich, alt string
	base            rune
}

// accentedLetters folds the common accented letters once. Normalising is slow, and a start folds every name of the list.
var accentedLetters = sync.OnceValue(func() []foldedLetter {
	letters := make([]foldedLetter, endOfAccented)
	for r := 'À'; r < endOfAccented; r++ {
		var f folder
		f.letter(r)
		letters[r] = foldedLetter{f.text.String(), f.rich.String(), f.alt.String(), decomposeFirst(r)}
	}
	return letters
})

func findBaseLetter(r rune) rune {
	if isAccented(r) {
		return accentedLetters()[r].base
	}
	return decomposeFirst(r)
}

func decomposeFirst(r rune) rune {
	first, _ := utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	return first
}
