package desk

import (
	"slices"
	"strings"
)

// plainCases are listed persons whom a clerk with a paper list would catch. They meet lists of every length.
var plainCases = [...]hardCase{
	{"the listed name and date, 1 January or 31 December", hasDefaultDay, drawMistyped(0), nil, endFound},
	{"the listed date, a slip in the surname", hasOrdinaryDay, drawMistyped(1), nil, endFound},
	{"the listed date, a slip in each of two words", hasOrdinaryDay, drawMistyped(2), nil, endFound},
}

func hasDefaultDay(p listedPerson) bool { return p.listedBirth.IsRegisterDefault() && !p.isRenamed() }

func hasOrdinaryDay(p listedPerson) bool {
	return p.listedBirth.Day != 0 && !p.listedBirth.IsRegisterDefault() && !p.isRenamed()
}

// drawMistyped returns a function that draws a new passport, typed with a slip in each of the name's last so many words.
func drawMistyped(slips int) func(*stream, listedPerson) visit {
	return func(s *stream, p listedPerson) visit {
		shown := s.exactPapers(p.person)
		words := strings.Fields(shown.written)
		for i := len(words) - slips; i < len(words); i++ {
			words[i] = s.drawSlip(words[i])
		}
		shown.written = strings.Join(words, " ")
		return visit{papers: shown}
	}
}

// drawSlip adds, drops or replaces any letter of a word, or swaps two. The result may be another name.
func (s *stream) drawSlip(word string) string {
	for {
		letters := []rune(word)
		at, other := s.r.IntN(len(letters)), 'a'+s.r.Int32N(26)
		switch s.r.IntN(4) {
		case 0:
			letters = slices.Insert(letters, at+1, other)
		case 1:
			letters = slices.Delete(letters, at, at+1)
		case 2:
			letters[at] = other
		default:
			before := max(0, at-1)
			letters[before], letters[at] = letters[at], letters[before]
		}
		if !strings.EqualFold(string(letters), word) {
			return string(letters)
		}
	}
}
