package mrz

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/country"
)

// CodeInName is the code of the advice on a zone that stands in a name field and can't be read.
const CodeInName = "mrz_in_name"

const (
	// prefixLength is the length of the document code and the issuer, which begin a first line.
	prefixLength = 5
	// minDataLine is the length of a second line of two up to the check digit of its date of expiry.
	minDataLine = 28
	// minDataDigits is the number of digits from which a text is taken for data. A name may have fewer, as misread letters.
	minDataDigits = 6
)

var (
	// documentCode matches the beginning of a first line whose document code is one letter.
	documentCode = lazyregexp.New(`^[PVIAC]<[A-Z0-9]`)
	// nameSeparator matches the fillers between the surname and the given names.
	nameSeparator = lazyregexp.New(`[^<]<<+[^<]`)
	// datesAndSex matches the middle of a data line, and longCode a data line that is misread there.
	datesAndSex = lazyregexp.New(`\d{7}[MFX]\d{6}`)
	longCode    = lazyregexp.New(`[A-Za-z0-9]{24}`)
	// notInName matches what no name field has: a number, a second document, or text after the fillers that end the name.
	notInName = lazyregexp.New(`\d{3}|<[PV]<[A-Z]{3}.*<<|<<<<.*[^<KLCES]{2}`)
)

// InName reports whether the text of a name field is a zone or a line of one. A name that merely keeps fillers between or
// after its words (MAMADOU<ALIOU<<) is none, nor is one with a nickname in angle brackets or guillemets.
func InName(text string) bool {
	s := strings.Map(printedCharacter, text)
	digits, fillers := countDigits(s), strings.Count(s, "<")
	closing := strings.Count(s, ">") + strings.Count(s, "»") + strings.Count(s, "›")
	switch {
	case digits >= 2*minDataDigits && (datesAndSex.MatchString(s) || longCode.MatchString(text)):
		return true
	case fillers == closing:
		return false
	case fillers == 0:
		return strings.Contains(s, ">>>") || strings.Contains(s, "»»") // The reader's keyboard layout is wrong.
	}
	return digits >= minDataDigits || documentCode.MatchString(s) || nameSeparator.MatchString(s) ||
		hasIssuer(s) && (strings.Contains(text, "«") || len(s) > layouts[TD1].width)
}

// ParseName reads the fields of one name, of which InName holds for at least one. They may hold a whole zone in any form
// that ParseAt takes, or some of its lines; a Document that was read from some lines has no Format. The words of the other
// fields are kept as further names. ParseName reports false if the zone can't be read. As for ParseAt, a whole zone may
// have wrong check digits.
func ParseName(fields []string, year int) (Document, bool) {
	var lines, others []string
	for _, field := range fields {
		if !InName(field) {
			others = append(others, strings.FieldsFunc(field, isGap)...)
		} else if !slices.Contains(lines, field) {
			lines = append(lines, field)
		}
	}
	d, ok := parseLines(lines, year)
	if !ok {
		return Document{}, false
	}
	switch other := strings.Join(others, " "); {
	case !strings.ContainsFunc(other, unicode.IsLetter):
	case d.Surname == "":
		d.OtherNames = append(d.OtherNames, [2]string{"", other})
	case d.Format == "" && d.Given == "":
		d.Given = other
	case d.Format == "":
		d.OtherNames = slices.Insert(d.OtherNames, 0, [2]string{other, d.Surname + " " + d.Given})
		fallthrough
	default:
		if len(others) > 1 {
			d.OtherNames = slices.Insert(d.OtherNames, 0, [2]string{"", other})
		}
	}
	return d, true
}

func isGap(r rune) bool { return printedCharacter(r) == '<' || unicode.IsSpace(r) }

// parseLines prefers a whole zone whose check digits hold, then some lines whose digits hold, then a zone with wrong digits.
func parseLines(lines []string, year int) (Document, bool) {
	text := strings.Join(lines, "\n")
	words := strings.Fields(text)
	reversed := slices.Clone(words)
	slices.Reverse(reversed)
	var misread []Document
	for _, reading := range [][]string{lines, words, {strings.Join(words, "")}, reversed} {
		d, err := ParseAt(reading, year)
		if err == nil && len(d.Wrong()) == 0 {
			return d, true
		} else if err == nil {
			misread = append(misread, d)
		}
	}
	if d, ok := parseDataLines(words, year); ok {
		return d, true
	}
	if countDigits(text) < minDataDigits {
		return parseNameLine(strings.Join(lines, "<<"))
	}
	if len(misread) > 0 {
		return misread[0], true
	}
	return Document{}, false
}

// parseDataLines reads the data line of a zone of two lines, or one or two lines of a card.
func parseDataLines(words []string, year int) (Document, bool) {
	s := strings.Map(printedCharacter, strings.Join(words, ""))
	type reading struct {
		format Format
		lines  []string
	}
	var readings []reading
	if len(s) >= minDataLine {
		readings = []reading{{TD3, []string{"", s}}, {TD2, []string{"", s}}, {MRVA, []string{"", s}}}
	}
	cut := min(len(s), layouts[TD1].width)
	if len(words) == 2 && len(s) > cut {
		cut = len(strings.Map(printedCharacter, words[0]))
	}
	switch first, rest := s[:cut], s[cut:]; {
	case countDigits(rest) >= minDataDigits:
		readings = append(readings, reading{TD1, []string{first, rest, ""}})
	case countDigits(rest) == 0:
		readings = append(readings, reading{TD1, []string{first, "", rest}}, reading{TD1, []string{"", first, rest}})
	}
	for _, r := range readings {
		if d, ok := parseSomeLines(r.format, r.lines, year); ok {
			return d, true
		}
	}
	return Document{}, false
}

// parseSomeLines reads a zone whose missing lines are "". It reports whether the check digits of the other lines hold.
func parseSomeLines(format Format, some []string, year int) (Document, bool) {
	l, lines := layouts[format], slices.Clone(some)
	if lines[0] == "" {
		lines[0] = map[Format]string{TD1: "I", TD2: "I", TD3: "P", MRVA: "V"}[format]
	}
	for i, line := range lines {
		if len(line) > l.width {
			return Document{}, false
		}
		lines[i] += strings.Repeat("<", l.width-len(line))
	}
	d, err := ParseAt(lines, year)
	d.Checks = slices.DeleteFunc(d.Checks, func(c Check) bool {
		line, _ := strconv.Atoi(strings.TrimPrefix(c.Pointer, "/mrz/"))
		return some[line] == "" || c.Field == FieldComposite && format == TD1 && some[0] == ""
	})
	if err != nil || d.Format != format || len(d.Wrong()) > 0 || countDigits(strings.Join(some, "")) < 3 {
		return Document{}, false
	}
	if some[0] == "" && format != TD3 {
		d.Code = "" // Only the first line tells a card from a visa.
	}
	if format == MRVA {
		d.Optional = nil
	}
	if some[1] == "" {
		d.Birth, d.Sex = watchlist.Birth{}, watchlist.SexUnknown
	}
	d.Format, d.Warnings, d.Repairs = "", nil, nil
	return d, true
}

// parseNameLine reads the line that holds the name. That of a card is the name alone, and the others begin with the document
// code and the issuer. Where a name may merely look so (CAMARA as CA, MAR and A), both readings are kept.
func parseNameLine(text string) (Document, bool) {
	s := strings.Map(func(r rune) rune {
		switch r {
		case '-':
			return '<'
		case '\'', '’':
			return -1
		}
		return printedCharacter(r)
	}, fillSpaces(text))
	if strings.ContainsFunc(s, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) || r == '»' }) {
		return Document{}, false
	}
	s = Transliterate(s)
	if strings.Trim(s, Characters) != "" || notInName.MatchString(s) || len(s) > layouts[TD3].width && !hasIssuer(s) {
		return Document{}, false
	}
	// A printed line may end in a word that is cut off, but a name that somebody typed with fillers is whole.
	if !hasIssuer(s) && len(s) < layouts[TD1].width {
		s += "<"
	}
	var whole, prefixed Document
	whole.readName(s)
	hasCode := documentCode.MatchString(s)
	if len(s) > prefixLength && (hasCode || hasIssuer(s) || len(s) > layouts[TD1].width+1 && strings.IndexByte("PVIAC", s[0]) >= 0) {
		prefixed.readName(s[prefixLength:])
	}
	d, other := whole, prefixed
	switch {
	case hasCode && hasIssuer(s):
		d, other = prefixed, Document{}
	case len(prefixed.Surname) < 2:
		other = Document{}
	case hasCode || len(s) > layouts[TD1].width+1:
		d, other = prefixed, whole
	}
	if other.Surname != "" {
		d.OtherNames = slices.Insert(d.OtherNames, 0, [2]string{other.Surname, other.Given})
	}
	d.Warnings = nil
	return d, len(d.Names()) > 0
}

// hasIssuer reports whether a line begins like the first of a zone: a document code, then the code of a state.
func hasIssuer(s string) bool {
	return len(s) >= prefixLength && strings.IndexByte("PVIAC", s[0]) >= 0 &&
		country.Assigned(watchlist.Country(strings.TrimRight(s[2:prefixLength], "<")))
}

func countDigits(s string) (n int) {
	for i := range len(s) {
		if s[i] >= '0' && s[i] <= '9' {
			n++
		}
	}
	return n
}
