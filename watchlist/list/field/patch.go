package field

import (
	"strings"

	"vigie/watchlist"
)

// Set has a bit for each of Parts.
type Set uint64

// Select returns the parts that pass a test.
func Select(test func(*Part) bool) (s Set) {
	for i := range Parts {
		if test(&Parts[i]) {
			s |= 1 << i
		}
	}
	return s
}

// FindSet returns the parts of which an entry has a value.
func FindSet(e *watchlist.Entry) Set {
	return Select(func(p *Part) bool { return p.IsSet(e) })
}

// indexParts returns the parts by some of their names.
func indexParts(listNames func(Part) []string) map[string]Set {
	index := map[string]Set{}
	for i, p := range Parts {
		for _, name := range listNames(p) {
			index[name] |= 1 << i
		}
	}
	return index
}

// The parts by their key or that of their whole field, by Part.Columns, and by Part.SharedColumn.
var (
	ByKey          = indexParts(func(p Part) []string { return []string{p.Key, NameWhole(p.Key)} })
	ByColumn       = indexParts(func(p Part) []string { return p.Columns })
	BySharedColumn = indexParts(func(p Part) []string { return strings.Fields(p.SharedColumn) })
)

// addMark stands before the key of a part to which a patch only adds.
const addMark = "+"

// NameWhole returns the field of EntryInput to which a key of Patch.ListKeys belongs.
func NameWhole(key string) string {
	whole, _, _ := strings.Cut(strings.TrimPrefix(key, addMark), ".")
	return whole
}

// Patch says which parts of an entry a row states. Added are those among them whose stored values stay beside the row's.
type Patch struct{ Stated, Added Set }

// ListKeys returns the patch as the API takes it.
func (p Patch) ListKeys() (keys []string) {
	left := p.Stated
	for i, part := range Parts {
		whole := NameWhole(part.Key)
		switch {
		case left&(1<<i) == 0:
		case p.Added&(1<<i) != 0:
			keys = append(keys, addMark+part.Key)
		case ByKey[whole]&^(left&^p.Added) == 0:
			keys = append(keys, whole)
			left &^= ByKey[whole]
		default:
			keys = append(keys, part.Key)
		}
	}
	return keys
}

// ParsePatch reads what ListKeys returns. ok is false if a key is unknown.
func ParsePatch(keys []string) (p Patch, ok bool) {
	for _, key := range keys {
		name, adds := strings.CutPrefix(key, addMark)
		if ByKey[name] == 0 {
			return p, false
		}
		p.Stated |= ByKey[name]
		if adds {
			p.Added |= ByKey[name]
		}
	}
	return p, true
}

// Apply returns a copy of a stored entry with what the patch takes from a row. See Mode for the headers.
func (p Patch) Apply(stored, row *watchlist.Entry, headers []string) *watchlist.Entry {
	e := stored.Clone()
	for i := range Parts {
		if p.Stated&(1<<i) != 0 {
			Parts[i].Merge(e, row, Mode{Adds: p.Added&(1<<i) != 0, Headers: headers})
		}
	}
	if len(e.Births) == 0 && p.Stated&ByKey["births.place"] == 0 {
		keepBirthPlaces(e, stored)
	}
	e.ReviewBy = min(e.ReviewBy, e.ExpiresAt)
	return e
}
