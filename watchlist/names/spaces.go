package names

import (
	"slices"
	"strings"
)

// Bounds on the words that may have lost their spaces. A name of one word is likelier to be such a word
// than is one word among several.
const (
	// minGluedAlone and minGlued are the fewest letters of such a word, minPieceAlone and minPiece
	// the fewest of each word in it.
	minGluedAlone, minPieceAlone = 5, 2
	minGlued, minPiece           = 10, 4
	// minAnchor is the number of letters from which one known word parts a name of one word by itself.
	minAnchor = 5
	// maxGlued is how many words may be written as one, maxSeparations how many ways to part a name are tried.
	maxGlued       = 4
	maxSeparations = 4
)

// Separations gives the ways to read a name as one that has lost spaces: in each, one word that the table
// of the release does not have is parted into words that the table has or that known reports. A name of a single
// word is also parted beside one long known word. The ways with the fewest words come first.
func Separations(name []Raw, known func(word string) bool) (out [][]Raw) {
	shortestWord, shortestPiece := minGlued, minPiece
	if len(name) == 1 {
		shortestWord, shortestPiece = minGluedAlone, minPieceAlone
	}
	isWord := func(w string) bool { return len(w) >= shortestPiece && (known(w) || isListed(w)) }
	for i, r := range name {
		if len(r.Text) < shortestWord || len(r.Text) > 2*maxWord || r.Source != "" || r.Syllabic ||
			isListed(r.Text) || servantOf(r.Text) != "" {
			continue
		}
		var ways [][]string
		for n := 2; n <= maxGlued && len(ways) == 0; n++ {
			ways = cutInto(r.Text, n, isWord)
		}
		if len(ways) == 0 && len(name) == 1 {
			ways = cutBeside(r.Text, isWord)
		}
		for _, pieces := range ways[:min(len(ways), maxSeparations-len(out))] {
			var words []Raw
			for _, p := range pieces {
				words = append(words, Raw{Text: p, Rich: p})
			}
			out = append(out, finish(slices.Concat(name[:i], words, name[i+1:]), name[len(name)-1].Prefix))
		}
	}
	return out
}

// isListed reports whether the table of the release has a folded word.
func isListed(w string) bool { return len(Shipped().byText[tableKey(w)]) > 0 }

// cutInto lists up to maxSeparations ways to cut letters into exactly n words.
func cutInto(letters string, n int, isWord func(string) bool) (ways [][]string) {
	if n == 1 {
		if isWord(letters) {
			return [][]string{{letters}}
		}
		return nil
	}
	for at := len(letters) - 1; at > 0 && len(ways) < maxSeparations; at-- {
		if !isWord(letters[:at]) {
			continue
		}
		for _, rest := range cutInto(letters[at:], n-1, isWord) {
			ways = append(ways, append([]string{letters[:at]}, rest...))
		}
	}
	return ways
}

// cutBeside cuts letters in two beside a long word at either end, the longest first. The other piece may be misspelt.
func cutBeside(letters string, isWord func(string) bool) (ways [][]string) {
	for n := len(letters) - minPiece; n >= minAnchor; n-- {
		if isWord(letters[:n]) {
			ways = append(ways, []string{letters[:n], letters[n:]})
		}
		if at := len(letters) - n; isWord(letters[at:]) {
			ways = append(ways, []string{letters[:at], letters[at:]})
		}
	}
	return ways
}

// Joinings is the reverse of Separations: it gives the ways to write two or three neighbours of a name as
// one word that known reports. The neighbours may stand turned round, as a surname goes first or last.
func Joinings(name []Raw, known func(word string) bool) (out [][]Raw) {
	for n := 2; n <= min(len(name), maxGlued); n++ {
		for i := 0; i+n <= len(name); i++ {
			var texts []string
			for _, r := range name[i : i+n] {
				texts = append(texts, r.Text)
			}
			for _, first := range slices.Compact([]int{0, 1, n - 1}) {
				w := strings.Join(texts[first:], "") + strings.Join(texts[:first], "")
				if len(w) >= minGlued || n == len(name) && len(w) >= minGluedAlone {
					if known(w) && !isListed(w) && len(out) < maxSeparations {
						out = append(out, slices.Concat(name[:i], []Raw{{Text: w, Rich: w}}, name[i+n:]))
					}
				}
			}
		}
	}
	return out
}
