package names

import (
	"slices"
	"strings"
	"sync"

	"vigie/watchlist"
)

// twinNames lists the names that custom gives to a first and a second twin. Each word stands for its spelling family
// and its sound. The list is model-written from common usage.
var twinNames = [][2]string{
	{"Alassane Lansana Sana", "Ousseynou Houssein Housseine Houssain Hocine Fousseni Alhousseine Sainey"},
	{"Hassanatou Assanatou Hassanata Assana", "Houssainatou Housseynatou Ousseynatou Ousseina Husseina Fuseina"},
	{"Adama", "Awa"},
	{"Taiwo Taiye", "Kehinde"},
	{"Panyin Payin", "Kakra"},
	{"Zinsou", "Sagbo"},
}

// twinTokens is twinNames, parsed once.
var twinTokens = sync.OnceValue(func() [][2][]*Token {
	out := make([][2][]*Token, len(twinNames))
	for i, pair := range twinNames {
		for side, list := range pair {
			for word := range strings.FieldsSeq(list) {
				out[i][side] = append(out[i][side], Parse(watchlist.Name{Full: word}).Tokens...)
			}
		}
	}
	return out
})

// AreTwinNames reports whether two words are the customary names of two twins, such as Assane and Ousseynou.
func AreTwinNames(a, b *Token) bool {
	for _, pair := range twinTokens() {
		if isSpellingOf(a, pair[0]) && isSpellingOf(b, pair[1]) {
			return true
		}
		if isSpellingOf(a, pair[1]) && isSpellingOf(b, pair[0]) {
			return true
		}
	}
	return false
}

// isSpellingOf reports whether a word has the family or the sound of one of the listed words.
func isSpellingOf(word *Token, list []*Token) bool {
	return slices.ContainsFunc(list, func(t *Token) bool {
		soundsLikeFamily := len(t.Families) > 0 && slices.Contains(word.Related, t.Families[0])
		return soundsLikeFamily || word.SharesFamily(t) || word.Sounds[0] == t.Sounds[0]
	})
}
