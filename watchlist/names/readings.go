package names

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/watchlist"
)

// MaxReadings is how many readings a name has at most.
const MaxReadings = 10

// Readings gives the names that one written name stands for, the person's own name first. There is
// always one at least, and a plain name is its only reading.
//
//	Fatou DIOP épouse NDIAYE     Fatou DIOP; Fatou NDIAYE; Fatou DIOP NDIAYE
//	Ibrahima SANGARE dit Vieux   Ibrahima SANGARE; SANGARE Vieux; Ibrahima SANGARE Vieux
//	Samba SY alias Moussa Keita  Samba SY; Moussa Keita
//	Chief Dr. Emeka NWOSU        Emeka NWOSU
//	FNU SUKARDI                  SUKARDI
//	Sukardi Sukardi              Sukardi Sukardi; Sukardi
//
// A nickname of one word is never a reading by itself, and one of several words is of the kind
// NameWeak. The readings depend on the name and on Version alone, not on the table in force.
func Readings(n watchlist.Name) []watchlist.Name {
	if isPlain(n.Full) {
		return []watchlist.Name{n}
	}
	r := reader{layout: newLayout(n)}
	r.addOwn()
	if r.doubtful {
		r.add(wordSet(1)<<len(r.written)-1, 0, n.Kind)
	}
	for _, p := range r.parts {
		r.addPart(p)
	}
	if len(r.out) == 0 {
		return []watchlist.Name{n}
	}
	return r.out
}

// isPlain reports quickly whether a name surely has no reading but the written one.
func isPlain(full string) bool {
	const marks, apostrophes = openingBrackets + doubleQuotes + "@", "'‘’"
	var last rune
	for _, r := range full {
		if !isASCIILetter(r) && (strings.ContainsRune(marks, r) || last == ' ' && strings.ContainsRune(apostrophes, r)) {
			return false
		}
		last = r
	}
	isBreak := func(r rune) bool { return !isASCIILetter(r) && (unicode.IsSpace(r) || unicode.IsPunct(r) && r != '\'') }
	// folded holds the words so far, of which the last begins at previous.
	folded, previous := make([]byte, 0, 128), 0
	for word := range strings.FieldsFuncSeq(full, isBreak) {
		from := len(folded)
		for _, r := range word {
			if r = foldRoughly(r); r >= 0 {
				folded = utf8.AppendRune(folded, r)
			}
		}
		if notable[string(folded[from:])] || bytes.Equal(folded[previous:from], folded[from:]) {
			return false
		}
		previous = from
	}
	return true
}

func isASCIILetter(r rune) bool { return r|0x20 >= 'a' && r|0x20 <= 'z' }

// foldRoughly folds a character as Split does, as far as the notable words need it, in a fraction of the time.
func foldRoughly(r rune) rune {
	if isASCIILetter(r) {
		return r | 0x20
	}
	if r >= utf8.RuneSelf {
		r = findBaseLetter(r)
	}
	if r == '\'' || isApostrophe(r) || r >= utf8.RuneSelf && unicode.Is(unicode.Mn, r) {
		return -1
	}
	return unicode.ToLower(r)
}

// reader collects the readings of a name. Each is some of its words in the written order.
type reader struct {
	*layout
	sets []wordSet
	out  []watchlist.Name
}

// add adds a reading unless it is there. surname is 0 where it is not known.
func (r *reader) add(words, surname wordSet, kind watchlist.NameKind) {
	if words == 0 || len(r.out) == MaxReadings || slices.Contains(r.sets, words) {
		return
	}
	n := r.name
	if words.count() < len(r.written) {
		n.Kind, n.Full, n.Truncated = kind, r.text(words), n.Truncated && words.last() == len(r.written)-1
		if surname == 0 {
			surname = r.within(words, n.Surname)
		}
		if n.Surname, n.Given = "", ""; surname != 0 {
			n.Surname, n.Given = r.text(surname), r.text(words&^surname)
		}
	}
	r.sets, r.out = append(r.sets, words), append(r.out, n)
}

// addOwn adds the own name: as it is, without the titles that lead it, and once where a
// document repeats a person's only name to fill both of its fields.
func (r *reader) addOwn() {
	named := r.nameWords(r.own)
	if named.count() == 1 && len(r.parts) > 0 && (r.parts[0].kind == partSurname || r.parts[0].kind == partAside) &&
		r.nameWords(r.parts[0].words) != 0 {
		return // Fatou épouse Ndiaye is not just any Fatou.
	}
	r.add(r.own, 0, r.name.Kind)
	bare := r.own
	for r.nameWords(bare).count() > 2 && r.written[bare.first()].isIn(leadingTitles, titles) {
		bare &= bare - 1
	}
	r.add(bare, 0, r.name.Kind)
	if r.own.count() == 2 && r.written[r.own.first()].folded == r.written[r.own.last()].folded {
		r.add(1<<r.own.first(), 0, r.name.Kind)
	}
}

// addPart adds the names that a part gives the person.
func (r *reader) addPart(p part) {
	named, kind := r.nameWords(p.words), r.name.Kind
	if named == 0 {
		return
	}
	upper := r.capitals(p.words)
	hasSurname := upper != 0 || r.where(named, writtenWord.isSurname) != 0
	if named.count() > 1 && p.kind != partSurname {
		if hasSurname || p.kind == partAlias {
			r.add(p.words, 0, kind)
		} else {
			r.add(p.words, 0, watchlist.NameWeak)
		}
		if hasSurname {
			return
		}
	}
	for _, surname := range r.surnames() {
		if p.kind != partSurname {
			r.add(surname|p.words, surname, kind)
		}
		// An aside that follows the surname may be another surname: Fatou DIOP (NDIAYE).
		if p.kind == partSurname || p.kind == partAside && named.count() == 1 && p.words.first() == surname.last()+1 &&
			r.written[named.first()].surnameOdds() >= 0 && r.capitals(surname|named) == 0 {
			other := p.words
			if upper != 0 { // épouse Moussa NDIAYE
				other = r.withParticles(upper, p.words)
			}
			r.add(r.own&^surname|other, other, kind)
		}
	}
	if named.count() == 1 || p.kind == partSurname {
		r.add(r.own|p.words, 0, kind)
	}
}
