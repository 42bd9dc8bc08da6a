package document

import "vigie/watchlist/docnum"

// minEdit is the shortest folded number for which one edit is looked for.
const minEdit = docnum.MinNear

// lookupStrings calls yield with every string that a number is filed and looked up under. Two
// numbers that docnum.Compare does not call different share one of them. The bytes are valid
// until yield returns.
func lookupStrings(n docnum.Number, yield func([]byte)) {
	folded := docnum.Fold(n.Bare)
	neighbourhood(folded, yield)
	if n.Written != n.Bare {
		yield([]byte(docnum.Fold(n.Written)))
	}
	if key := n.Key(); key != "" && key != folded {
		yield([]byte(key))
	}
}

// neighbourhood calls yield with a folded number and, when it is long enough,
// with every string that lacks one of its characters. The bytes are valid until
// yield returns.
func neighbourhood(folded string, yield func([]byte)) {
	var space [48]byte
	buf := append(space[:0], folded...)
	yield(buf)
	if len(folded) < minEdit {
		return
	}
	for i := range len(folded) {
		if i > 0 && folded[i] == folded[i-1] {
			continue // the same string again
		}
		yield(append(append(buf[:0], folded[:i]...), folded[i+1:]...))
	}
}
