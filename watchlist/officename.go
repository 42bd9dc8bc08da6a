package watchlist

import (
	"slices"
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
func SameOffice(a, b string) bool {
	if a == b {
		return true
	}
	// The sharing rules ask this for every entry of a list, and most names differ in their first plain letters.
	for i := range min(len(a), len(b)) {
		const lowerCase = 0x20
		x, y := a[i]|lowerCase, b[i]|lowerCase
		if min(x, y) >= 'a' && max(x, y) <= 'z' && x != y {
			return false
		}
		if a[i] != b[i] {
			break
		}
	}
	return OfficeKey(a) == OfficeKey(b)
}

// HasOffice reports whether one of names means the same post or service as name.
func HasOffice(names []string, name string) bool {
	return slices.ContainsFunc(names, func(known string) bool { return SameOffice(known, name) })
}

// AddOffices appends to names those of more that are new and not empty.
func AddOffices(names []string, more ...string) []string {
	for _, name := range more {
		if name != "" && !HasOffice(names, name) {
			names = append(names, name)
		}
	}
	return names
}
