package mrz

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

// No check digit guards the name, and optical readers often take its fillers for letters, K
// above all. This file finds other readings of such a name. They are searched beside the name
// as it was read, so a wrong guess loses nothing.

const (
	// fillerLetters are the letters that readers take a filler for.
	fillerLetters = "KLCESXR"
	// longWord is the length from which a word may be two with a filler between them
	// that was read as a letter; longer words are rare in the region's names.
	longWord = 11
	// minPart is the shortest name that a shorter word is parted into.
	minPart = 3
	// maxParted bounds the readings that partedReadings gives.
	maxParted = 2
)

var (
	// joinedTail matches fillers that were read as letters at the end of a word.
	joinedTail = lazyregexp.New(`(?:[KLC]*KK|(?:[KLC]{3}|EEE|SSS|XXX|RRR)[` + fillerLetters + `]*)$`)
	// shortTail matches fewer of them, which could as well end a name.
	shortTail = lazyregexp.New(`K[KLC]?$`)
	// fillerRun matches more fillers, read right or as K, than lie between any two names.
	fillerRun = lazyregexp.New(`[<K]{6}`)
	// oddK matches a K that the region's names do not have inside a word.
	oddK = lazyregexp.New(`^(?:.K(?:[BDFGJMNSTVZ][AEIOUY]|MB|ND|NG)|[BDFGHJMPTVWYZ]K)`)
)

// likelyName turns the digits of a name field into letters, and the letters after the name into
// fillers. The field keeps its length.
func likelyName(field string) string {
	return blankTail(strings.Map(func(r rune) rune {
		if to, ok := letterFor[byte(r)]; ok {
			return rune(to)
		}
		return r
	}, field))
}

// blankTail turns what follows the name in a field back into fillers.
func blankTail(field string) string {
	name := field[:endOfName(field)]
	if run := fillerRun.FindStringIndex(name); run != nil && strings.Trim(name[:run[0]], "<") != "" {
		name = name[:run[1]]
	}
	name = strings.TrimRight(name, "<")
	for {
		at := strings.LastIndexByte(name, '<') + 1
		word, before := name[at:], strings.TrimRight(name[:at], "<")
		apart := at-len(before) > 1 && strings.Contains(before, "<<")
		filler := isFillerWord(word, apart)
		if len(word) < minPart && isFillerWord(before[strings.LastIndexByte(before, '<')+1:], false) {
			filler = true
		} else if len(word) < minPart && len(name) == len(field) && at-len(before) == 1 {
			filler = false // A letter or two at the very end begin a name that was cut off.
		}
		if before == "" || !filler {
			name = name[:at] + trimJoinedTail(word, strings.Trim(field[len(name):], "<") != "")
			return name + strings.Repeat("<", len(field)-len(name))
		}
		name = before
	}
}

// endOfName finds the first gap that is too wide to lie within a name: three fillers after the
// given names, or four after the surname.
func endOfName(field string) int {
	start := len(field) - len(strings.TrimLeft(field, "<"))
	separator := strings.Index(field[start:], "<<")
	if separator < 0 {
		return len(field)
	}
	separator += start
	given := strings.TrimLeft(field[separator:], "<")
	if len(field)-len(given)-separator > 3 {
		return separator
	}
	if gap := strings.Index(given, "<<<"); gap >= 0 {
		return len(field) - len(given) + gap
	}
	return len(field)
}

// isFillerWord reports whether a word at the end of a name consists of misread fillers. Less
// is asked of a word that stands apart, after the gap that ends the given names.
func isFillerWord(word string, apart bool) bool {
	onlyFillerLetters := strings.Trim(word, fillerLetters) == ""
	switch {
	case apart:
		return onlyFillerLetters || len(word) < minPart
	case len(word) < 2:
		return strings.Trim(word, "KLC") == "" // any other letter is an initial
	}
	// With a vowel, such letters may spell a name, as SECK does.
	return onlyFillerLetters && (!strings.Contains(word, "E") || strings.Contains(word, "EEE")) || strings.Trim(word, word[:1]) == ""
}

// trimJoinedTail cuts misread fillers off a word; where more of them follow the word, a single K
// is taken for one too. One or two other letters before a run of K end the name, as in FALLKKKK,
// and so does the first K after a C, as in MALICKKKK.
func trimJoinedTail(word string, moreFollow bool) string {
	tail := joinedTail.FindString(word)
	if tail == "" && moreFollow {
		tail = shortTail.FindString(word)
	}
	end := len(word) - len(tail)
	if last := strings.TrimRight(tail, "K"); len(last) <= 2 && !strings.Contains(last, "K") {
		end += len(last)
	}
	if end < 2 {
		return word
	}
	if strings.HasPrefix(word[end-1:], "CK") {
		end++
	}
	return word[:end]
}

// otherReadings gives the readings of a name field beyond its likely one, the likelier first.
func otherReadings(field string) []string {
	likely := likelyName(field)
	name := strings.TrimRight(likely, "<")
	tailMisread := strings.Trim(field[len(name):], "<") != ""
	readings := separatorReadings(name)
	if len(readings) > 0 {
		readings = slices.Insert(readings, 1, partedReadings(readings[0], true)...)
	}
	if len(readings) == 0 || !strings.Contains(name, "KK") {
		readings = append(partedReadings(name, tailMisread), readings...)
	}
	// The first of the letters that were cut off may be the end of the name, as in MALIK or SECK.
	switch cut := field[len(name):]; {
	case strings.HasPrefix(cut, "CK"):
		readings = append(readings, name+"CK")
	case tailMisread && cut[0] != '<':
		readings = append(readings, name+cut[:1])
	}
	return readings
}

// separatorReadings gives the readings of a name without a second identifier in which two
// characters are the separator: both read as K, or one as a letter.
func separatorReadings(name string) []string {
	if strings.Contains(name, "<<") {
		return nil
	}
	var places []int
	for i := 2; i+3 < len(name); i++ {
		pair := name[i : i+2]
		if strings.Trim(pair, "<"+fillerLetters) == "" && (strings.Contains(pair, "<") || strings.Trim(pair, "KLC") == "" && pair != "LL") {
			places = append(places, i)
		}
	}
	doubt := func(i int) int {
		n := 2 - strings.Count(name[i:i+2], "<") - strings.Count(name[i:i+2], "K")
		if name[i-1] == 'C' || strings.HasSuffix(name[:i], "KK") || name[i+2] == 'K' && oddK.MatchString(name[i+1:]) {
			n++
		}
		return n
	}
	slices.SortStableFunc(places, func(a, b int) int { return cmp.Compare(doubt(a), doubt(b)) })
	return watchlist.Map(places, func(i int) string { return name[:i] + "<<" + name[i+2:] })
}

// partedReadings gives the readings of a name in which a letter within a word is a filler: any
// K, L or C in a very long word, and a K in a shorter one if it is odd there or other fillers
// were misread too. In that last case the first reading takes every such K for a filler.
func partedReadings(name string, misread bool) []string {
	var withK, withOther []string
	everyK, from := []byte(name), 0
	for word := range strings.SplitSeq(name, "<") {
		for i := 2; i+2 < len(word); i++ {
			if word[i:i+2] == "KH" && i < minPart+2 || word[i-1:i+1] == "CK" {
				continue // The K of DIAKHATE or SECK belongs to the name.
			}
			reading := name[:from+i] + "<" + name[from+i+1:]
			long, roomy := len(word) >= longWord, i >= minPart && len(word)-i > minPart
			switch {
			case word[i] == 'K' && (long || roomy && (misread || oddK.MatchString(word[i-1:]) && len(word) > 2*minPart+1)):
				withK, everyK[from+i] = append(withK, reading), '<'
			case long && (word[i] == 'L' || word[i] == 'C'):
				withOther = append(withOther, reading)
			}
		}
		from += len(word) + 1
	}
	if misread && len(withK) > 1 {
		withK = slices.Insert(withK, 0, string(everyK))
	}
	readings := slices.Concat(withK, withOther)
	return readings[:min(len(readings), maxParted)]
}
