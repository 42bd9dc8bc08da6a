package names

import (
	"iter"
	"math/bits"
	"slices"
	"strings"
	"unicode"

	"vigie/watchlist"
)

// writtenWord is a word of a name as it is written. Hyphens and apostrophes don't end it.
type writtenWord struct {
	text, folded string
	// group numbers the runs of words between brackets, quotes and semicolons. enclosed is
	// partAside between brackets, partNickname between quotes, and otherwise 0.
	group    int
	enclosed partKind
	// afterComma reports that a comma stands before the word.
	afterComma bool
}

// written is the words of a name, at most maxWritten.
type written []writtenWord

// maxWritten is the number of words that a wordSet can hold.
const maxWritten = 64

// wordSet is some words of a written name, a bit for each place.
type wordSet uint64

func (s wordSet) first() int { return bits.TrailingZeros64(uint64(s)) }
func (s wordSet) last() int  { return bits.Len64(uint64(s)) - 1 }
func (s wordSet) count() int { return bits.OnesCount64(uint64(s)) }

// from keeps the words at place i and behind it.
func (s wordSet) from(i int) wordSet { return s >> i << i }

// places lists the places of the words in rising order.
func (s wordSet) places() iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := s; rest != 0 && yield(rest.first()); {
			rest &= rest - 1
		}
	}
}

// The characters that enclose a part of a name.
const (
	openingBrackets = "([{（"
	closingBrackets = ")]}）"
	doubleQuotes    = "\"“”„«»"
	singleQuotes    = "'‘’"
)

// plainMarks drops the ending of "né(e)", and rewrites the signs that stand for an alias or a quote.
var plainMarks = strings.NewReplacer("(e)", "", "(E)", "", "@", " alias ", "''", `"`)

// scanWritten cuts the first MaxRunes characters of a name into words.
func scanWritten(full string) written {
	text := []rune(plainMarks.Replace(ExpandFiliation(full)))
	text = text[:min(len(text), MaxRunes)]
	markSingleQuotes(text)
	var out written
	var next writtenWord
	start := 0
	for i, r := range append(text, ' ') {
		if !unicode.IsSpace(r) && !strings.ContainsRune(openingBrackets+closingBrackets+doubleQuotes+",،;./<:", r) {
			continue
		}
		next.text, start = string(text[start:i]), i+1
		if next.folded = Fold(next.text); next.folded != "" && len(out) < maxWritten {
			out, next.afterComma = append(out, next), false
		}
		switch quote := strings.ContainsRune(doubleQuotes, r); {
		case strings.ContainsRune(openingBrackets, r):
			next.group, next.enclosed = next.group+1, partAside
		case strings.ContainsRune(closingBrackets, r), quote && next.enclosed == partNickname:
			next.group, next.enclosed = next.group+1, 0
		case quote && next.enclosed == 0:
			next.group, next.enclosed = next.group+1, partNickname
		case r == ';':
			next.group++
		case r == ',' || r == '،':
			next.afterComma = true
		}
	}
	return out
}

// markSingleQuotes replaces a pair of single quotes around whole words by double quotes. An apostrophe
// inside a word (N'Diaye) or without a partner ('Ali) stays.
func markSingleQuotes(text []rune) {
	opening := -1
	for i, r := range text {
		switch {
		case i == 0 || !strings.ContainsRune(singleQuotes, r):
		case text[i-1] == ' ':
			opening = i
		case opening >= 0 && (i == len(text)-1 || text[i+1] == ' ' || text[i+1] == ','):
			text[opening], text[i], opening = '"', '"', -1
		}
	}
}

// where keeps the words of s that pass a test.
func (w written) where(s wordSet, test func(writtenWord) bool) (out wordSet) {
	for i := range s.places() {
		if test(w[i]) {
			out |= 1 << i
		}
	}
	return out
}

// text writes the words of s in their order.
func (w written) text(s wordSet) string {
	var list []string
	for i := range s.places() {
		list = append(list, w[i].text)
	}
	return strings.Join(list, " ")
}

// nameWords keeps the words of s that are neither particles nor initials.
func (w written) nameWords(s wordSet) wordSet {
	return w.where(s, func(x writtenWord) bool { return len(x.folded) > 1 && !particles[x.folded] })
}

// capitals keeps the words of s that are written in capitals, provided that its other words are not.
func (w written) capitals(s wordSet) wordSet {
	named := w.nameWords(s)
	if upper := w.where(named, writtenWord.isUpper); upper != named {
		return upper
	}
	return 0
}

// withParticles adds to some words of s the particles of s that stand right before them: Da Silva.
func (w written) withParticles(some, s wordSet) wordSet {
	for i := some.last(); i > 0; i-- {
		if some>>i&1 != 0 && s>>(i-1)&1 != 0 && particles[w[i-1].folded] {
			some |= 1 << (i - 1)
		}
	}
	return some
}

// within keeps the words of s that a recorded field of the name holds.
func (w written) within(s wordSet, field string) wordSet {
	recorded := scanWritten(field)
	return w.where(s, func(x writtenWord) bool {
		return slices.ContainsFunc(recorded, func(r writtenWord) bool { return r.folded == x.folded })
	})
}

func (x writtenWord) isUpper() bool {
	return strings.IndexFunc(x.text, unicode.IsLower) < 0 && strings.IndexFunc(x.text, unicode.IsUpper) >= 0
}

// isIn reports whether each piece of the word is in one of the sets: both of Sergent-chef.
func (x writtenWord) isIn(sets ...map[string]bool) bool {
	for piece := range strings.FieldsSeq(x.folded) {
		if !slices.ContainsFunc(sets, func(set map[string]bool) bool { return set[piece] }) {
			return false
		}
	}
	return true
}

// surnameOdds is 1 for a word that the table of the release knows as a surname only, -1 for one that
// it knows as a given name only, and otherwise 0. What administrators have added is not asked,
// so that the readings of a stored name never change while a release runs.
func (x writtenWord) surnameOdds() int {
	surname, given := 0, 0
	for _, f := range Shipped().FamiliesOf(x.text) {
		if f.Kind == watchlist.FamilySurname {
			surname = 1
		} else {
			given = 1
		}
	}
	return surname - given
}

func (x writtenWord) isSurname() bool { return x.surnameOdds() > 0 }
