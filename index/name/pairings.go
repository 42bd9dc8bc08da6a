package name

import (
	"sync/atomic"

	"vigie/watchlist/names"
)

// A word is common, and has its pairings remembered, if one name in commonShare holds it, and leastCommon names at least. That
// bounds their memory.
const commonShare, leastCommon = 2000, 20

// pairings remembers, of one common word of the list, with which words of the lexicon it may be paired. Most searches ask the same
// few hundred words against the same thousands. Each word has two bits: isAsked and mayPair.
type pairings []atomic.Uint32

const (
	isAsked = 1 << iota
	mayPair
	wordsPerCell = 16
)

// findPairings returns the pairings of a word of a query, or nil if it is not a common word of the list.
func (s *state) findPairings(t *names.Token) pairings {
	w, isListed := s.findWord(t.Raw)
	if !isListed || s.countHolders(w) < max(leastCommon, s.size/commonShare) {
		return nil
	}
	first := s.blocks[0]
	known, ok := first.pairings.Load(s.lexicon[w].Token)
	if !ok {
		// All later blocks together are smaller than the first.
		known, _ = first.pairings.LoadOrStore(s.lexicon[w].Token, make(pairings, 2*first.to/wordsPerCell))
	}
	return known.(pairings)
}

// mayPair is names.Sieve.MayPair for word i of the query and word w of the lexicon.
func (s *scorer) mayPair(i int, w uint32) bool {
	known, cell, shift := s.pairings[i], int(w/wordsPerCell), w%wordsPerCell*2
	if cell >= len(known) {
		return s.sieve.MayPair(i, s.st.lexicon[w].Token, &s.st.sketches[w])
	}
	bits := known[cell].Load() >> shift
	if bits&isAsked == 0 {
		bits = isAsked
		if s.sieve.MayPair(i, s.st.lexicon[w].Token, &s.st.sketches[w]) {
			bits |= mayPair
		}
		known[cell].Or(bits << shift)
	}
	return bits&mayPair != 0
}
