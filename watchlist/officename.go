package watchlist

import (
	"strings"

	"vigie/watchlist/frozen"
)

// OfficeKey returns the form in which names of posts and services are compared: without case, accents, spaces and separators.
func OfficeKey(name string) string {
	return strings.Map(func(r rune) rune {
		if frozen.IsSpace(r) || strings.ContainsRune("-_.", r) {
			return -1
		}
		return r
	}, frozen.Fold(name))
}

// SameOffice reports whether two names mean the same post or service.
func SameOffice(a, b string) bool { return a == b || OfficeKey(a) == OfficeKey(b) }
