package name

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// queryReadings gives the words of each reading that a name of a query is searched by. Spaces may be lost
// on either side, so a word is also parted into words of the list, and neighbours are joined to a word of the list.
// listed reports whether a name of the list holds a word.
func queryReadings(n watchlist.Name, listed func(word string) bool) (out [][]names.Raw) {
	for _, r := range names.ProbeReadings(n) {
		if words := names.Split(r); len(words) > 0 {
			out = slices.Concat(out, [][]names.Raw{words}, names.Separations(words, listed), names.Joinings(words, listed))
		}
	}
	return out
}

// findWord finds a word in the dictionary.
func (s *state) findWord(raw names.Raw) (w uint32, ok bool) {
	for _, b := range s.blocks {
		for _, w := range b.lookup(term{fieldToken, raw.Text}) {
			if !s.lexicon[w].joined && s.lexicon[w].Raw == raw {
				return w, true
			}
		}
	}
	return 0, false
}

// ShareTokens returns what gives the same tokens as a table. It takes those of listed words from the index, which is quicker.
func (x *Index) ShareTokens(table *names.Table) names.Tokenizer {
	if st := x.state.Load(); st.table == table {
		return st
	}
	return table
}

// NewToken gives the keys of a word, from the dictionary if that has them.
func (s *state) NewToken(raw names.Raw) *names.Token {
	if w, ok := s.findWord(raw); ok {
		return s.lexicon[w].Token
	}
	return s.token(raw)
}

// holds reports whether the name of a living entry holds a word of these letters.
func (s *state) holds(text string) bool {
	held := func(w uint32) bool { return !s.lexicon[w].joined && s.lexicon[w].Text == text && s.isBorne(w) }
	for _, b := range s.blocks {
		if slices.ContainsFunc(b.lookup(term{fieldToken, text}), held) {
			return true
		}
	}
	for w := s.covered(); int(w) < len(s.lexicon); w++ {
		if held(w) {
			return true
		}
	}
	return false
}

// isBorne reports whether the name of a living entry holds a word of the lexicon.
func (s *state) isBorne(w uint32) bool {
	for part, seg := range s.segments {
		if forms, _ := seg.holding(w); slices.ContainsFunc(forms, func(f uint32) bool { return s.borne(part, f) }) {
			return true
		}
	}
	for i, d := range s.delta {
		if slices.Contains(d.words, w) && s.borne(len(s.segments), uint32(i)) {
			return true
		}
	}
	return false
}
