package lazyregexp

import (
	"regexp/syntax"
	"slices"
	"unicode/utf8"
)

// traits is a set of the characters of a text, and of its pairs of neighbouring characters, whatever their case. Pairs share bits.
type traits [4]uint64

// otherCharacter stands for all characters beyond ASCII.
const otherCharacter = utf8.RuneSelf - 1

// reduce returns the same ASCII character for all that a pattern may take for one another. It reads no Unicode table, since the state
// machine imports this package.
func reduce(r rune) uint8 {
	const kelvinSign, longS = '\u212a', '\u017f' // Beyond ASCII, only these two are another case of an ASCII letter.
	switch {
	case r >= 'a' && r <= 'z':
		return uint8(r - 'a' + 'A')
	case r == kelvinSign:
		return 'K'
	case r == longS:
		return 'S'
	}
	return uint8(min(r, otherCharacter))
}

func (t *traits) add(bit uint8) { t[bit/64] |= 1 << (bit % 64) }

func (t *traits) intersect(other *traits) traits {
	return traits{t[0] & other[0], t[1] & other[1], t[2] & other[2], t[3] & other[3]}
}

func findTraits(text string) (t traits) {
	var before uint8
	for i, r := range text {
		c := reduce(r)
		if t.add(c); i > 0 {
			t.add(128 | (before*37 + c))
		}
		before = c
	}
	return t
}

// sieve reports whether a text with these traits may hold a match. A list's reader tries many patterns on each cell, and few of them
// fit. The sieve tells that in a small part of the time that the pattern takes.
type sieve func(traits) bool

func makeSieve(re *syntax.Regexp) sieve {
	var parts []sieve
	for _, sub := range re.Sub {
		parts = append(parts, makeSieve(sub))
	}
	switch {
	case re.Op == syntax.OpLiteral:
		all := findTraits(string(re.Rune))
		return func(t traits) bool { return t.intersect(&all) == all }
	case re.Op == syntax.OpCharClass:
		some := findClassTraits(re.Rune)
		return func(t traits) bool { return t.intersect(&some) != traits{} }
	case re.Op == syntax.OpCapture, re.Op == syntax.OpPlus, re.Op == syntax.OpRepeat && re.Min > 0:
		return parts[0]
	case re.Op == syntax.OpConcat:
		return func(t traits) bool { return !slices.ContainsFunc(parts, func(takes sieve) bool { return !takes(t) }) }
	case re.Op == syntax.OpAlternate:
		return func(t traits) bool { return slices.ContainsFunc(parts, func(takes sieve) bool { return takes(t) }) }
	}
	return func(traits) bool { return true }
}

// findClassTraits returns the traits of which each character of a class has one. ranges has the first and last character of each range.
func findClassTraits(ranges []rune) (t traits) {
	for bounds := range slices.Chunk(ranges, 2) {
		for r := bounds[0]; r <= min(bounds[1], otherCharacter); r++ {
			t.add(reduce(r))
		}
		if bounds[1] > otherCharacter {
			for _, c := range []uint8{otherCharacter, 'K', 'S'} { // These are all that reduce makes of such characters.
				t.add(c)
			}
		}
	}
	return t
}
