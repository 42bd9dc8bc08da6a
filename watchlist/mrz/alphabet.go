package mrz

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/country"
)

// This file tells an optical reader what may stand where, so that it can choose between
// characters that look alike.

const (
	decimalDigits  = "0123456789"
	capitalLetters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	// Characters are all that a zone is printed with.
	Characters = decimalDigits + capitalLetters + "<"
)

// Place describes one character position of a format.
type Place struct {
	// Alphabet holds the characters that may stand there.
	Alphabet string
	// InName tells that the position belongs to the holder's name.
	InName bool
}

// FormatsOfSize lists the formats that have so many lines of so many characters.
func FormatsOfSize(lines, width int) []Format {
	return slices.DeleteFunc([]Format{TD1, TD2, TD3, MRVA, MRVB, FrenchID}, func(f Format) bool {
		l := layoutOf(f)
		return l.lines != lines || l.width != width
	})
}

// Places describes every position of a format, line by line. It returns nil for an unknown format.
func Places(f Format) [][]Place {
	l := layoutOf(f)
	if l == nil {
		return nil
	}
	places := make([][]Place, l.lines)
	for i := range places {
		places[i] = slices.Repeat([]Place{{Alphabet: Characters}}, l.width)
	}
	set := func(place Place, spans ...span) {
		for _, s := range spans {
			for i := s.from; i < s.to; i++ {
				places[s.line][i] = place
			}
		}
	}
	set(Place{Alphabet: capitalLetters + "<", InName: true}, l.name, l.given)
	set(Place{Alphabet: capitalLetters + "<"}, l.issuer, l.nationality)
	set(Place{Alphabet: "MFX<"}, l.sex)
	set(Place{Alphabet: decimalDigits + "<"}, l.birth, l.expiry, l.compositeDigit)
	for _, field := range []span{l.number, l.birth, l.expiry, l.personal} {
		if field.to > 0 {
			set(Place{Alphabet: decimalDigits + "<"}, field.digit())
		}
	}
	places[0][0].Alphabet = map[Format]string{TD1: "ACI", TD2: "ACIP", TD3: "P", MRVA: "V", MRVB: "V", FrenchID: "I"}[f]
	if f != TD1 { // Some cards have a digit in their document code.
		places[0][1].Alphabet = capitalLetters + "<"
	}
	if f == FrenchID {
		for i, c := range "IDFRA" {
			places[0][i].Alphabet = string(c)
		}
	}
	return places
}

// CountFaults counts what speaks against a reading: wrong check digits, country codes that
// nobody has, and impossible dates. The lines must have the size of the format.
func CountFaults(f Format, lines []string) int {
	l := layoutOf(f)
	d := Document{Format: f}
	d.compareDigits(l, lines, func(string, []span, span, []string) {})
	d.readDates(l, lines, 0)
	faults := len(d.Wrong()) + len(d.Warnings)
	for _, code := range []span{l.issuer, l.nationality} {
		if !country.Assigned(watchlist.Country(strings.TrimRight(code.of(lines), "<"))) {
			faults++
		}
	}
	return faults
}
