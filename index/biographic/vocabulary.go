package biographic

import (
	"slices"
	"strconv"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// vocabulary holds the words of the listed names, for as long as an entry holds them.
type vocabulary struct {
	spellings map[names.Raw]*spelling
	words     map[string]*word
	slips     slipIndex
}

// word stands for all spellings of one spelling family or, outside the families, of one sound.
type word struct {
	key string
	// holders counts the entries that hold the word, spellings the spellings that point at it.
	holders, spellings int
	// holdersIn counts the holders in each area.
	holdersIn [watchlist.AreaCount]int32
}

// spelling is one way to write a word.
type spelling struct {
	raw  names.Raw
	word *word
	// regional is the share of the region's names that hold the word.
	regional float64
	// inTable tells that the table of spelling families knows the word.
	inTable bool
	// uses counts the places in records that point at the spelling.
	uses int
}

func newVocabulary() vocabulary {
	return vocabulary{spellings: map[names.Raw]*spelling{}, words: map[string]*word{}, slips: slipIndex{}}
}

// lookUp gives the spelling of a word without changing the vocabulary. It returns nil for a
// particle or an initial, which say too little to be counted.
//
// It goes by the release's table of spelling families alone, so that the counts need no
// rebuilding when administrators add a spelling.
func (v vocabulary) lookUp(raw names.Raw) *spelling {
	if s := v.spellings[raw]; s != nil {
		return s
	}
	t := names.NewToken(raw)
	if t.Class == names.Particle || t.Class == names.Initial {
		return nil
	}
	key := raw.Text
	if len(t.Families) > 0 {
		key = strconv.Itoa(int(t.Families[0]))
	} else if len(t.Sounds) > 0 {
		key = t.Sounds[0]
	}
	w := v.words[key]
	if w == nil {
		w = &word{key: key}
	}
	return &spelling{raw: raw, word: w, regional: t.Frequency, inTable: len(t.Families) > 0}
}

// intern is lookUp that keeps the spelling until release is called as often.
func (v vocabulary) intern(raw names.Raw) *spelling {
	s := v.lookUp(raw)
	if s == nil {
		return nil
	}
	if s.uses++; s.uses == 1 {
		v.spellings[raw], v.words[s.word.key] = s, s.word
		s.word.spellings++
		v.slips.add(s)
	}
	return s
}

func (v vocabulary) release(s *spelling) {
	if s.uses--; s.uses > 0 {
		return
	}
	delete(v.spellings, s.raw)
	v.slips.remove(s)
	if s.word.spellings--; s.word.spellings == 0 {
		delete(v.words, s.word.key)
	}
}

// findSlips returns the listed spellings that are one slip from a word. Two spellings that the table knows are left to it.
func (v vocabulary) findSlips(raw names.Raw) []*spelling {
	found := v.slips.find(raw.Text)
	if len(found) == 0 {
		return nil
	}
	if typed := v.lookUp(raw); typed != nil && typed.inTable {
		return slices.DeleteFunc(found, func(s *spelling) bool { return s.inTable })
	}
	return found
}

// spellName gives the spellings of each reading of a name, without weak aliases.
func spellName(n watchlist.Name, spell func(names.Raw) *spelling) (out [][]*spelling) {
	for _, reading := range names.Readings(n) {
		if reading.Kind == watchlist.NameWeak {
			continue
		}
		var name []*spelling
		for _, raw := range names.Split(reading) {
			if s := spell(raw); s != nil {
				name = append(name, s)
			}
		}
		if len(name) > 0 {
			out = append(out, name)
		}
	}
	return out
}

// distinctWords lists the words of some names, each once.
func distinctWords(list [][]*spelling) (words []*word) {
	for _, name := range list {
		for _, s := range name {
			words = watchlist.AppendMissing(words, s.word)
		}
	}
	return words
}
