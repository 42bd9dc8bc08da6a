package names

import (
	"slices"
	"strings"

	"vigie/watchlist"
)

// part is a run of words that gives a person another name.
type part struct {
	kind          partKind
	words, marker wordSet
	enclosed      bool
}

// layout is a written name divided into the person's own name and the parts beside it.
type layout struct {
	written
	name  watchlist.Name
	own   wordSet
	parts []part
	// doubtful reports that a word was taken for a marker although it may be a name.
	doubtful bool
}

// newLayout divides a name. Titles and placeholders belong to no part, unless nothing else is there.
func newLayout(n watchlist.Name) *layout {
	l := &layout{written: scanWritten(n.Full), name: n}
	all := wordSet(1)<<len(l.written) - 1
	dropped := l.where(all, func(x writtenWord) bool { return x.isIn(titles, placeholders) })
	if l.nameWords(all&^dropped) == 0 {
		dropped = 0
	}
	l.divide(dropped)
	l.parts = slices.DeleteFunc(l.parts, func(p part) bool { return p.words == 0 })
	if l.nameWords(l.own) == 0 && len(l.parts) > 0 {
		// Veuve Ndiaye née Diop Fatou: the first part is the name.
		l.own, l.parts = l.own|l.parts[0].words, l.parts[1:]
	}
	for i := range l.parts {
		if p := &l.parts[i]; !p.enclosed {
			rest := l.restOfOwn(*p)
			l.own, p.words = l.own|rest, p.words&^rest
		}
	}
	return l
}

// divide gives each word that is not dropped to the own name or to a part. A part ends at the next
// marker, bracket, quote or semicolon.
func (l *layout) divide(dropped wordSet) {
	open := false // the last part takes the next word
	for i := 0; i < len(l.written); i++ {
		x := l.written[i]
		if i == 0 || x.group != l.written[i-1].group {
			switch waiting := open && l.parts[len(l.parts)-1].words == 0; {
			case waiting: // dit "Vieux"
				l.parts[len(l.parts)-1].enclosed = x.enclosed != 0
			case x.enclosed != 0:
				l.parts, open = append(l.parts, part{kind: x.enclosed, enclosed: true}), true
			case open && l.written[i-1].enclosed == 0: // dit Vieux; Doudou
				l.parts = append(l.parts, part{kind: l.parts[len(l.parts)-1].kind})
			default:
				open = false
			}
		}
		switch kind, n := l.markerAt(i); {
		case n > 0:
			l.parts, open = append(l.parts, part{kind: kind, marker: (1<<n - 1) << i, enclosed: x.enclosed != 0}), true
			i += n - 1
		case dropped>>i&1 != 0:
		case open:
			l.parts[len(l.parts)-1].words |= 1 << i
		default:
			l.own |= 1 << i
		}
	}
}

// markerAt gives the longest marker that begins at place i and has a word behind it, and its number of words.
func (l *layout) markerAt(i int) (kind partKind, length int) {
	phrase := ""
	for n := 1; n <= maxMarkerWords && i+n < len(l.written); n++ {
		phrase = strings.TrimSpace(phrase + " " + l.written[i+n-1].folded)
		if k := markers[phrase]; k != 0 {
			kind, length = k, n
		}
	}
	x := l.written[i]
	if length != 1 || !markersOrNames[x.folded] || x.enclosed == partAside {
		return kind, length
	}
	before := l.nameWords(l.own).count()
	switch lower := strings.ToLower(x.text); {
	case before == 0 && len(l.parts) == 0:
		return 0, 0
	case lower == "née" || x.text == lower && l.name.Full != strings.ToLower(l.name.Full):
		// The accent, or small letters among capitals, show a marker.
	case x.folded == "aka" && (before < 2 || x.text == "Aka"):
		return 0, 0
	default:
		l.doubtful = true
	}
	return kind, length
}

// restOfOwn gives the words at the end of a part that continue the own name: Fatou in
// "DIOP épouse NDIAYE Fatou", SANGARE in "Mamadou dit Vieux SANGARE". The part keeps its first name word.
func (l *layout) restOfOwn(p part) wordSet {
	named, own := l.nameWords(p.words), l.nameWords(l.own)
	if named.count() < 2 {
		return 0
	}
	rest := p.words.from(named.first() + 1)
	for _, field := range []string{l.name.Given, l.name.Surname} {
		if in := l.within(rest, field); in != 0 && l.within(p.marker|own, field) == 0 {
			return in
		}
	}
	upper, last := l.capitals(p.words), l.written[named.last()]
	comma := l.where(rest, func(x writtenWord) bool { return x.afterComma })
	switch ownUpper := l.where(own, writtenWord.isUpper); {
	case own.count() < 2 && comma != 0:
		return rest.from(comma.first())
	case p.kind == partSurname && upper>>named.first()&1 != 0 && (ownUpper == own || own.count() < 2):
		return rest &^ l.withParticles(upper, p.words)
	case p.kind == partSurname && own.count() < 2:
		return rest
	case own.count() < 2,
		p.kind == partNickname && l.where(own, writtenWord.isSurname) == 0 &&
			(upper != 0 && ownUpper == 0 || last.isSurname() && l.capitals(own) == 0 && l.written[own.last()].surnameOdds() < 0):
		if upper&rest != 0 {
			return l.withParticles(upper&rest, rest)
		}
		return l.withParticles(1<<named.last(), rest)
	}
	return 0
}

// surnames gives the words of the own name that are its surname: by the recorded field, by capitals, by a
// comma or by the table. When nothing tells, it gives both ends of the name, since both orders are written.
func (l *layout) surnames() []wordSet {
	named := l.nameWords(l.own)
	if named.count() < 2 {
		return nil
	}
	var beforeComma wordSet
	if comma := l.where(l.own, func(x writtenWord) bool { return x.afterComma }); comma != 0 {
		beforeComma = named &^ named.from(comma.first())
	}
	for _, s := range []wordSet{l.within(named, l.name.Surname), l.capitals(l.own), beforeComma} {
		if s != 0 && s != named {
			return []wordSet{l.withParticles(s, l.own)}
		}
	}
	first, last := l.withParticles(1<<named.first(), l.own), l.withParticles(1<<named.last(), l.own)
	switch a, b := l.written[named.first()].surnameOdds(), l.written[named.last()].surnameOdds(); {
	case a > b:
		return []wordSet{first}
	case a < b:
		return []wordSet{last}
	}
	return []wordSet{last, first}
}
