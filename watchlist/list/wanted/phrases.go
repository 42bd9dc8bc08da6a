package wanted

import (
	"strings"

	"vigie/watchlist/cell"
)

// maxPhraseWords is the length of the longest phrase of a word list.
const maxPhraseWords = 6

// phrases maps folded phrases to what they say. The first words of a longer phrase are in it too, as unknownWord.
type phrases map[string]class

// add takes phrases that are separated by commas. Endings follow a word behind slashes: "arrêté/e/s" is three words.
func (p phrases) add(c class, list string) {
	for phrase := range strings.SplitSeq(list, ",") {
		forms := []string{""}
		for word := range strings.FieldsSeq(phrase) {
			stem, endings, _ := strings.Cut(word, "/")
			var longer []string
			for _, form := range forms {
				longer = append(longer, form+" "+stem)
				for ending := range strings.FieldsFuncSeq(endings, func(r rune) bool { return r == '/' }) {
					longer = append(longer, form+" "+stem+ending)
				}
			}
			forms = longer
		}
		for _, form := range forms {
			words := splitWords(form)
			for n := 1; n < len(words); n++ {
				if start := strings.Join(words[:n], " "); p[start] == unknownWord {
					p[start] = unknownWord
				}
			}
			p[strings.Join(words, " ")] = c
		}
	}
}

var crosses = strings.NewReplacer("†", " décédé ", "✝", " décédé ")

// splitWords returns the folded words of a text, Arabic ones without their article.
func splitWords(text string) []string {
	words := cell.Words(crosses.Replace(text))
	for i, word := range words {
		if bare := strings.TrimPrefix(word, "ال"); len(bare) > len("ال") {
			words[i] = bare
		}
	}
	return words
}

// classify cuts a text into its longest known phrases, and returns their classes in order.
func (p phrases) classify(text string) (classes []class) {
	for words := splitWords(text); len(words) > 0; {
		found, length := unknownWord, 1
		for n := 1; n <= min(len(words), maxPhraseWords); n++ {
			c, goesOn := p[strings.Join(words[:n], " ")]
			if !goesOn {
				break
			} else if c != unknownWord {
				found, length = c, n
			}
		}
		if found == unknownWord && (len(words[0]) == 1 || strings.ContainsAny(words[0], "0123456789٠١٢٣٤٥٦٧٨٩")) {
			found = filler
		}
		classes, words = append(classes, found), words[length:]
	}
	return classes
}
