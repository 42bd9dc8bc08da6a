package takenoff

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/frozen"
)

// maxWords is how many words of a name count.
const maxWords = 6

// idMark begins the mark of an id in another service's list.
const idMark = "id|"

// markEntry returns the marks of an entry. A mark is a combination of facts, and one that a row shares is enough for a question.
func markEntry(e *watchlist.Entry) (marks []string) {
	if e.Source.IsPublic() {
		marks = append(marks, idMark+e.Source.ID)
	}
	for _, d := range e.Documents {
		marks = append(marks, markDocument(d.Number)...)
	}
	if len(e.Names) == 0 {
		return append(marks, markCase(nil, e.CaseReference))
	}
	for _, n := range e.Names {
		words := reduceName(n.Full)
		marks = append(marks, markCase(words, e.CaseReference), markName("name", words))
		if len(e.Births) == 0 {
			marks = append(marks, markName("undated", words))
		}
		for _, b := range e.Births {
			marks = append(marks, markBirth(words, b.From.String())...)
		}
	}
	return marks
}

// markRow returns the marks to look for, the surest first. A name alone counts only if the row or the entry has no birth.
func markRow(row Row) (marks []string) {
	marks = watchlist.Map(row.SourceIDs, func(id string) string { return idMark + id })
	for _, number := range row.Documents {
		marks = append(marks, markDocument(number)...)
	}
	words := reduceName(row.Name)
	if row.CaseReference != "" {
		marks = append(marks, markCase(words, row.CaseReference))
	}
	if row.Birth == "" {
		return append(marks, markName("name", words))
	}
	return append(append(marks, markBirth(words, row.Birth)...), markName("undated", words))
}

func markDocument(number string) []string {
	number = docnum.Normalise(number)
	if !docnum.Identifies(number) {
		return nil
	}
	return []string{"document|" + number}
}

func markName(label string, words []string) string { return label + "|" + strings.Join(words, " ") }

func markCase(words []string, reference string) string {
	return markName("case|"+docnum.Normalise(reference), words)
}

// markBirth combines two words of the name with the year, one word with the whole date, and the whole name with day and month.
func markBirth(words []string, birth string) []string {
	year, day, _ := strings.Cut(birth, "-")
	marks := []string{markName("born|"+birth, words), markName("born|"+year, words)}
	// Registers write the first or the last day of the year for an unknown one.
	hasDay := len(day) == len("01-02") && day != "01-01" && day != "12-31"
	if hasDay {
		marks = append(marks, markName("born|"+day, words))
	}
	for i, word := range words {
		for _, other := range words[i+1:] {
			marks = append(marks, markName("born|"+year, []string{word, other}))
		}
		if hasDay {
			marks = append(marks, markName("born|"+birth, []string{word}))
		}
	}
	return marks
}

// spellings brings French, English and Portuguese spellings of one sound together, as in Diallo, Jallow and Djaló.
var spellings = strings.NewReplacer(
	"dia", "ja", "dio", "jo", "die", "je", "dj", "j", "thi", "s", "tch", "s", "ch", "s", "ce", "se", "ci", "si", "c", "k", "q", "k",
	"ph", "f", "gn", "n", "z", "s",
)

// reduceName returns the sorted words of a name, each reduced to what respelling seldom changes.
func reduceName(name string) []string {
	plain := spellings.Replace(strings.Map(foldLetter, frozen.ToLower(name)))
	words := strings.FieldsFunc(plain, func(r rune) bool { return !frozen.IsLetter(r) })
	for i, word := range words {
		letters := slices.Compact([]rune(word))
		letters = slices.DeleteFunc(letters, func(r rune) bool { return strings.ContainsRune("aeiouywh", r) })
		if strings.ContainsAny(word[:1], "aeiouywh") {
			letters = slices.Insert(letters, 0, 'a')
		}
		words[i] = string(letters)
	}
	slices.Sort(words)
	return words[:min(len(words), maxWords)]
}

var (
	markedLetters = []rune("àáâãäçèéêëìíîïñŋòóôõöùúûüýÿɓɗأإآةى")
	plainLetters  = []rune("aaaaaseeeeiiiinnooooouuuuyybdاااهي")
)

// foldLetter drops accents, apostrophes and Arabic vowel signs.
func foldLetter(r rune) rune {
	if i := slices.Index(markedLetters, r); i >= 0 {
		return plainLetters[i]
	}
	isAccent := r >= 0x300 && r <= 0x36f
	isVowelSign := r >= 0x64b && r <= 0x655
	if isAccent || isVowelSign || strings.ContainsRune("'’`ـ", r) {
		return -1
	}
	return r
}
