package docnum

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Number is a document number as somebody wrote it, in the three normalised forms that
// are compared. For a number with nothing around it, all three are equal.
type Number struct {
	// Written is the whole text.
	Written string
	// Bare is the text without its labels ("CNI n°") and remarks ("du 12/03/2020").
	Bare string
	// Serial is Bare without first letters that may be a label or the number's series:
	// "PP 4471902" is either passport 4471902 or document PP4471902.
	Serial string
}

// Read finds the document number in a text with French, English or Portuguese labels and
// remarks. Where it finds none, the whole text counts as the number.
func Read(text string) Number {
	written := Normalise(text)
	if written == text {
		bare := trimJoinedLabel(written)
		return Number{Written: written, Bare: bare, Serial: bare}
	}
	words := splitWords(text)
	start, end, ok := findNumber(words)
	if !ok {
		return Number{Written: written, Bare: written, Serial: written}
	}
	words = words[start:end]
	bare := trimJoinedLabel(joinWords(words))
	label := countShortLabel(words[:slices.IndexFunc(words, word.hasDigit)])
	if label == 0 {
		return Number{Written: written, Bare: bare, Serial: bare}
	}
	serial := joinWords(words[label:])
	if !words[label].mayFollowSeries() || len(serial) > maxZoneNumber {
		bare = serial
	}
	return Number{Written: written, Bare: bare, Serial: serial}
}

// Cut returns the part of a text that Read takes the number from, and the remarks after it
// without their dates.
func Cut(text string) (number, remarks string) {
	words := splitWords(text)
	start, end, ok := findNumber(words)
	switch {
	case !ok:
		return text, ""
	case end == len(words):
		return words[start].rest, ""
	}
	return strings.TrimSuffix(words[start].rest, words[end].before+words[end].rest), date.ReplaceAllString(words[end].rest, " ")
}

// Shorten returns a text of at most limit characters as it is, and of a longer one the part
// that holds the number.
func Shorten(text string, limit int) string {
	if utf8.RuneCountInString(text) > limit {
		text, _ = Cut(text)
	}
	return text
}

// findNumber says which words lie between the labels and the remarks. It returns false when no
// word has a digit, or when the first digits after a label are a date's.
func findNumber(words []word) (start, end int, ok bool) {
	words = words[:min(len(words), maxWords)]
	first := slices.IndexFunc(words, word.hasDigit)
	if first < 0 || first > 0 && words[first].beginsDate() {
		return 0, 0, false
	}
	start, end = countLabels(words[:first], true), first+1
	for end < len(words) && !beginsRemark(words[end:], joinWords(words[start:end])) {
		end++
	}
	if len(joinWords(words[start:end])) < minBesideUnknown {
		start = countLabels(words[:first], false)
	}
	return start, end, true
}

const (
	// maxWords is how far into a text a number is looked for, since each word is joined with all before it. A number that fills them is
	// too long anyway.
	maxWords = 64
	// maxZoneNumber is the length of the number field of a machine-readable zone. A series
	// and its digits fit into that field, so letters before a longer number are a label.
	maxZoneNumber = 9
	// minBesideUnknown is the shortest number beside which a word that is in no table counts as
	// a label or remark. Shorter numbers are those of registers, where such a word names the
	// office and tells two documents apart.
	minBesideUnknown = 7
)

// countLabels says how many of the words before a number's first digit are surely no part
// of the number. With unknown, ordinary words count too.
func countLabels(words []word, unknown bool) int {
	for i := len(words) - 1; i >= 0; i-- {
		w := words[i]
		if labels[w.key] || w.text == "No" || shortLabels[w.key] && w.isMarked() || unknown && w.isOrdinary() {
			return i + 1
		}
		for from := range i {
			if labels[joinWords(words[from:i+1])] { // initials, as in C.N.I.
				return i + 1
			}
		}
	}
	return 0
}

// countShortLabel says how many of the words before a number's first digit are labels that
// could also be the letters of a series.
func countShortLabel(letters []word) int {
	if len(letters) > 1 && shortLabels[joinWords(letters)] { // initials, as in B.I.
		return len(letters)
	}
	n := 0
	for n < len(letters) && shortLabels[letters[n].key] {
		n++
	}
	return n
}

// trimJoinedLabel removes a label that no space parts from the digits, as in GHA7182049536.
// Numbers that fit a zone's field stay whole: some states' series have three letters.
func trimJoinedLabel(normal string) string {
	if at := strings.IndexAny(normal, "0123456789"); at > 0 && len(normal) > maxZoneNumber && labels[normal[:at]] {
		return normal[at:]
	}
	return normal
}

// beginsRemark reports whether the words after a number begin with a remark.
func beginsRemark(words []word, number string) bool {
	w := words[0]
	spaced := strings.ContainsAny(w.before, " \u00a0\u202f\t\n,;([")
	switch {
	case !Identifies(number):
		return false
	case w.beginsDate():
		return spaced
	case w.hasDigit():
		return strings.ContainsAny(w.before, "([") && year.MatchString(w.text)
	case labels[w.key] || remarkWords[w.key]:
		return spaced || len(w.key) > 4
	case spaced && (countries[w.key] || strings.ContainsAny(w.before, "([") && len(w.key) > 1 && w.key != "BIS"):
		return true
	case spaced && (connectives[w.key] || shortLabels[w.key]) && len(words) > 1:
		next := words[1]
		if next.beginsDate() || !next.hasDigit() && len(next.key) > 1 || len(w.key) > 1 && year.MatchString(next.text) {
			return true
		}
		if shortLabels[w.key] && (w.isMarked() || !next.mayFollowSeries()) {
			return true // the label of a second number
		}
	}
	return w.isOrdinary() && len(number) >= minBesideUnknown && (spaced || w.text != strings.ToUpper(w.text))
}
