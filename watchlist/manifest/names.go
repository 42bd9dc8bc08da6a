package manifest

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/mrz"
	"vigie/watchlist/names"
)

// minUntitled is the fewest letters that must remain of a word without its title. AMR is not a Mr A.
const minUntitled = 2

var (
	// titles are the forms of address and the passenger types that reservation systems join to a name.
	titles = strings.Fields(`MR MRS MS MISS MSTR MST MASTER MISTER MX MME MLLE MLE MELLE MDM MADAM MADAME MONSIEUR SR SRA SRTA
		DR DRA PROF REV SIR LADY CAPT ENG ENGR HON CHD INF`)
	nameWord = lazyregexp.New(`[\pL\pM'’]+`)
	// syllabicLetter matches a character that can be a whole name.
	syllabicLetter = lazyregexp.New(`[\p{Han}\p{Hangul}]`)
)

// addUntitledNames adds the readings of the person's names without a title that is joined to a word: AWA for AWAMRS. The
// names as written stay, since WILLIAMS and DRISSA only look so.
func (p *Person) addUntitledNames() {
	written := p.Names
	for _, cut := range []func(string) []string{cutTitleAfter, cutTitleBefore} {
		for _, name := range written {
			for _, word := range nameWord.FindAllString(name.Full, names.MaxTokens) {
				for _, bare := range cut(word) {
					p.addReading(replaceWord(name, word, bare))
				}
			}
		}
	}
}

// addReading adds a further reading of a name, if it is new and the person has room for it.
func (p *Person) addReading(name watchlist.Name) {
	known := slices.ContainsFunc(p.Names, func(n watchlist.Name) bool { return n.Full == name.Full })
	if !known && len(p.Names) < maxNames && names.Fold(name.Full) != "" {
		p.Names = append(p.Names, name)
	}
}

// cutTitleAfter returns a word without the title that it ends with, or without two as in AWADRMRS. Of a word that is a
// title, "" remains.
func cutTitleAfter(word string) (bare []string) {
	cut := func(word string) (rests []string) {
		for _, title := range titles {
			if n := len(word) - len(title); n >= 0 && strings.EqualFold(word[n:], title) {
				rests = append(rests, word[:n])
			}
		}
		return dropFragments(word, rests)
	}
	for _, rest := range cut(word) {
		bare = append(append(bare, rest), cut(rest)...)
	}
	return bare
}

// cutTitleBefore returns a word without the title that it begins with. MRSALIOU is both Mr Saliou and Mrs Aliou.
func cutTitleBefore(word string) (bare []string) {
	for _, title := range titles {
		if len(word) > len(title) && strings.EqualFold(word[:len(title)], title) {
			bare = append(bare, word[len(title):])
		}
	}
	return dropFragments(word, bare)
}

// dropFragments removes the rests that are too short or only a piece of a known name, because they would match strangers' entries.
// DIENG is not an engineer called Di, but DRISSA may be Dr Issa.
func dropFragments(word string, rests []string) []string {
	return slices.DeleteFunc(rests, func(rest string) bool {
		if rest == "" {
			return false // The word is a title.
		}
		if utf8.RuneCountInString(rest) < minUntitled && !syllabicLetter.MatchString(rest) {
			return true
		}
		return isKnownName(word) && !isKnownName(rest)
	})
}

// isKnownName reports whether the shipped table of spelling families has a word.
func isKnownName(word string) bool { return len(names.Shipped().FamiliesOf(word)) > 0 }

// replaceWord replaces a whole word in every part of a name.
func replaceWord(name watchlist.Name, word, by string) watchlist.Name {
	for _, part := range []*string{&name.Full, &name.Surname, &name.Given} {
		*part = strings.TrimSpace(nameWord.ReplaceAllStringFunc(*part, func(w string) string {
			if w == word {
				return by
			}
			return w
		}))
	}
	return name
}

// isHalfName reports whether a name has at most one word besides initials and particles.
func isHalfName(name watchlist.Name) bool {
	count := 0
	for _, word := range names.Split(name) {
		if len(word.Text) > 1 && !slices.Contains(titles, strings.ToUpper(word.Text)) &&
			names.NewTokenByRules(word).Class != names.Particle {
			count++
		}
	}
	return count < 2
}

// addZone adds what a machine-readable zone in the fields of the name says. Call it after the person's other values are set.
func (p *Person) addZone(fields []string, year int) {
	d, ok := mrz.ParseName(fields, year)
	if !ok || len(d.Wrong()) > 0 {
		p.warn(warnUnreadableZone(p.Line))
		d.Birth = watchlist.Birth{} // A misread date could rule a listed person out.
	}
	var zone watchlist.Probe
	d.Probe(&zone)
	for _, name := range zone.Names {
		p.addName(name, p.Line)
	}
	p.Sex, p.Nationality = cmp.Or(p.Sex, zone.Sex), cmp.Or(p.Nationality, zone.Nationality)
	switch have, read := p.Birth.From, zone.Birth.From; {
	case have.IsZero():
		p.Birth = zone.Birth
	case !read.IsZero() && !strings.HasPrefix(read.String(), have.String()) && !strings.HasPrefix(have.String(), read.String()):
		p.Birth = watchlist.Birth{} // A search takes one date, and either may be the wrong one.
		p.warn(warnUnreadable(FieldBirth, p.Line))
	}
	for _, doc := range zone.Documents {
		same := func(have watchlist.Document) bool {
			return docnum.Normalise(have.Number) == docnum.Normalise(doc.Number)
		}
		if doc.Status = ""; !slices.ContainsFunc(p.Documents, same) {
			p.addDocument(doc, p.Line)
		}
	}
}
