package names

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// ExpandFiliation writes out the Mauritanian abbreviations O/ (Ould, son of) and M/ (Mint, daughter of). The letter must be
// a word by itself, and a name must follow the slash: DIALLO/MAMADOU and DIALLO/M stay as they are.
func ExpandFiliation(name string) string {
	var out strings.Builder
	copied := 0
	for i := 1; i < len(name); i++ {
		if name[i] != '/' {
			continue
		}
		word := "Ould "
		if letter := name[i-1] | 0x20; letter == 'm' {
			word = "Mint "
		} else if letter != 'o' {
			continue
		}
		before, _ := utf8.DecodeLastRuneInString(name[:i-1])
		rest := strings.TrimLeftFunc(name[i+1:], unicode.IsSpace)
		first, size := utf8.DecodeRuneInString(rest)
		if isInWord(before) || !isInWord(first) {
			continue
		}
		// Capitals tell the surname, so the particle is written like the name that it belongs to.
		if second, _ := utf8.DecodeRuneInString(rest[size:]); unicode.IsUpper(second) {
			word = strings.ToUpper(word)
		}
		out.WriteString(name[copied : i-1])
		out.WriteString(word)
		copied = len(name) - len(rest)
	}
	if copied == 0 {
		return name
	}
	return out.String() + name[copied:]
}

func isInWord(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsMark(r) || r == '\'' || isApostrophe(r)
}
