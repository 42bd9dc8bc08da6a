package frozen

import (
	"slices"
	"strings"
)

// Fold returns a text in lower case, without accents and apostrophes.
func Fold(text string) string { return strings.Map(dropAccent, ToLower(text)) }

// dropAccent maps the accented letters of French, Portuguese and Spanish to plain ones, and drops apostrophes and combining accents.
func dropAccent(r rune) rune {
	const (
		accented = "àáâãäçèéêëìíîïñòóôõöùúûüýÿ"
		plain    = "aaaaaceeeeiiiinooooouuuuyy"
	)
	if i := slices.Index([]rune(accented), r); i >= 0 {
		return rune(plain[i])
	}
	isCombining := r >= 0x300 && r <= 0x36f
	if isCombining || r == '\'' || r == '’' {
		return -1
	}
	return r
}
