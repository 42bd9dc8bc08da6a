package frozen

import (
	"cmp"
	"slices"
	"strings"
)

// capitalRun says that every step-th character from first to last has its small form at the distance delta.
type capitalRun struct{ first, last, step, delta rune }

// IsLetter reports whether r is in the general category L.
func IsLetter(r rune) bool {
	i, found := slices.BinarySearch(letterBounds, r)
	return found == (i%2 == 0)
}

// IsControl reports whether r is in the general category Cc.
func IsControl(r rune) bool { return r >= 0 && r < ' ' || r >= 0x7f && r <= 0x9f }

// IsSpace reports whether r has the property White_Space.
func IsSpace(r rune) bool {
	switch r {
	case '\t', '\n', '\v', '\f', '\r', ' ', 0x85, 0xa0, 0x1680, 0x2028, 0x2029, 0x202f, 0x205f, 0x3000:
		return true
	}
	return r >= 0x2000 && r <= 0x200a
}

// TrimSpace returns s without the white space at its ends.
func TrimSpace(s string) string { return strings.TrimFunc(s, IsSpace) }

// ToLower returns s with each character in its small form. Bytes that are not UTF-8 become U+FFFD.
func ToLower(s string) string { return strings.Map(lowerRune, s) }

func lowerRune(r rune) rune {
	i, _ := slices.BinarySearchFunc(capitals, r, func(c capitalRun, r rune) int { return cmp.Compare(c.last, r) })
	if i < len(capitals) && r >= capitals[i].first && (r-capitals[i].first)%capitals[i].step == 0 {
		return r + capitals[i].delta
	}
	return r
}
