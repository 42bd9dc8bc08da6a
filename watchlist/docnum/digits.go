package docnum

import (
	"strings"
	"unicode"
)

// Digits writes the digits of all scripts as 0 to 9, as documents have them beside their own:
// Arabic, Persian, N'Ko, Adlam. The rest of the text stays.
func Digits(text string) string {
	return strings.Map(func(r rune) rune {
		if r < 0x80 {
			return r
		}
		// Unicode has digits in tens, from zero on.
		for _, x := range unicode.Nd.R16 {
			if lo := rune(x.Lo); r >= lo && r <= rune(x.Hi) {
				return '0' + (r-lo)%10
			}
		}
		for _, x := range unicode.Nd.R32 {
			if lo := rune(x.Lo); r >= lo && r <= rune(x.Hi) {
				return '0' + (r-lo)%10
			}
		}
		return r
	}, text)
}
