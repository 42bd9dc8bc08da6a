package manifest

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/plaintext"
	"vigie/watchlist/sheet"
)

// maxNumber is the length of the longest document number that is searched.
const maxNumber = 40

// lostLetters matches the signs that stand in a name where letters were lost.
var lostLetters = lazyregexp.New(`\pL[*%$=^~]+\pL|\pL[#?]|[#?]\pL`)

// warn adds a warning to the person. A full list makes room for the first warning that may hide a lead.
func (p *Person) warn(w Warning) {
	if len(p.Warnings) == MaxWarnings && w.mayHideLead() && !p.PartlyRead() {
		p.Warnings = p.Warnings[:MaxWarnings-1]
	}
	p.Warnings = appendWarning(p.Warnings, w)
}

// dropControls returns a value without its control characters, and warns if it had any. Refusing the value instead would let
// whoever fills in a booking form keep a document out of the search.
func (p *Person) dropControls(value, field string, line int) string {
	if _, place := plaintext.Find(value); place == 0 {
		return value
	}
	p.warn(warnControls(field, line))
	return strings.Join(strings.FieldsFunc(value, plaintext.IsControl), "")
}

// addName adds a name that the matcher accepts, and warns of any other.
func (p *Person) addName(name watchlist.Name, line int) {
	if sheet.Misread(name.Full) {
		p.warn(warnGarbledName(line))
		return
	}
	var errs watchlist.ValidationError
	if watchlist.CheckName(name, "", &errs); len(errs) > 0 {
		p.warn(warnUnreadable(FieldName, line))
		return
	}
	if lostLetters.MatchString(name.Full) {
		p.warn(warnDamagedName(line))
	}
	p.Names = append(p.Names, name)
}

// addDocument adds a document that the matcher accepts, and warns of any other. It reports whether the document was added.
func (p *Person) addDocument(d watchlist.Document, line int) bool {
	d.Number = p.dropControls(d.Number, FieldDocument, line)
	d.Number = docnum.Shorten(docnum.Digits(d.Number), maxNumber)
	var errs watchlist.ValidationError
	switch watchlist.CheckDocument(d, "", &errs); {
	case len(errs) > 0:
		p.warn(warnUnreadable(FieldDocument, line))
	case len(p.Documents) == MaxDocuments:
		p.warn(warnTooManyDocuments(line))
	default:
		p.Documents = append(p.Documents, d)
		return true
	}
	return false
}

// setBirthPlace adds the place to the date of birth. The matcher takes no place without a date.
func (p *Person) setBirthPlace(place string, line int) {
	if place == "" || p.Birth.From.IsZero() {
		return
	}
	birth := p.Birth
	birth.Place = p.dropControls(place, FieldBirthPlace, line)
	var errs watchlist.ValidationError
	if watchlist.CheckBirth(birth, "", &errs); len(errs) > 0 || sheet.Misread(place) {
		p.warn(warnUnreadable(FieldBirthPlace, line))
		return
	}
	p.Birth = birth
}

// warnOfMissingName says when a person is searched without a name, or can't be searched at all.
func (p *Person) warnOfMissingName() {
	explains := func(w Warning) bool { return w.Field == FieldName && w.mayHideLead() }
	switch {
	case !p.Searchable():
		p.Warnings = append(p.Warnings, WarnNothingToSearch(p.Line))
	case len(p.Names) == 0 && !slices.ContainsFunc(p.Warnings, explains):
		p.Warnings = append(p.Warnings, warnNoName(p.Line))
	}
}

// cleanName removes the characters that no name has, and reports whether there were any. A garbled text stays as it is, to be refused.
func cleanName(text string) (clean string, damaged bool) {
	if sheet.Misread(text) {
		return text, false
	}
	clean = strings.Map(func(r rune) rune {
		switch {
		case r == '<' || unicode.IsSpace(r) && r != '\u0085': // Names that are copied from an MRZ keep its fillers.
			return ' '
		case r >= ' ' && r <= '~', unicode.IsLetter(r), unicode.IsMark(r), strings.ContainsRune("’‘´‐‑–\u200c\u200d", r):
			return r
		}
		damaged = true
		return -1
	}, text)
	return strings.Join(strings.Fields(clean), " "), damaged
}
