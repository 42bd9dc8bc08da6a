package manifest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/language"

	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/mrz"
	"vigie/watchlist/names"
)

// personReader builds a person from a NAD segment and the segments that follow it.
type personReader struct {
	Person
	year int
	// sexText and birthText are the values as the message has them, to notice a second person.
	sexText, birthText string
	birthPlace         string
	// document is the document that an expiry date or an issuer belongs to, or nil.
	document *watchlist.Document
	// zone holds the parts of the name if a machine-readable zone is among them.
	zone []string
	// strayDate is the line of a date that is none of a traveller's usual ones, or 0. It may be a damaged date of birth.
	strayDate int
}

// roles gives the role for the qualifier of a NAD segment. It is only read.
var roles = map[string]Role{"FL": RolePassenger, "DDU": RolePassenger, "FM": RoleCrew, "DDT": RoleCrew}

// newPersonReader begins a person with the role and the name of a NAD segment.
func newPersonReader(nad *segment, year int) *personReader {
	p := &personReader{Person: Person{Line: nad.line}, year: year}
	p.Role = roles[strings.ToUpper(nad.value(1, 0))]
	// The name belongs in the fourth element. Some carriers put it in the third, which is meant for free text.
	parts := nad.components(4)
	if strings.Join(parts, "") == "" {
		parts = nad.components(3)
	}
	if slices.ContainsFunc(parts, mrz.InName) {
		p.zone = parts
		return p
	}
	// The element may end with a code for the format of the name.
	if last := len(parts) - 1; last > 0 && len(parts[last]) <= 3 &&
		(last == 5 && parts[4] == "" || strings.Trim(parts[last], "0123456789") == "") {
		for parts = parts[:last]; len(parts) > 1 && parts[len(parts)-1] == ""; {
			parts = parts[:len(parts)-1]
		}
	}
	if len(parts) == 1 {
		parts = strings.Split(names.ExpandFiliation(parts[0]), "/") // Reservation systems write SURNAME/GIVEN.
	}
	p.readName(parts)
	if len(p.Names) > 0 && isHalfName(p.Names[0]) && hasStrayText(nad) {
		p.warn(warnDamagedSegment(nad.line))
	}
	return p
}

// readName reads a surname followed by given names.
func (p *personReader) readName(parts []string) {
	var surname string
	var given []string
	for i, part := range parts {
		clean, damaged := cleanName(part)
		if damaged {
			p.warn(warnDamagedName(p.Line))
		}
		switch {
		case clean == "" || clean == "FNU" || clean == "LNU": // These stand for "first name unknown" and "last name unknown".
		case i == 0:
			surname = clean
		default:
			given = append(given, clean)
		}
	}
	name := watchlist.Name{Kind: watchlist.NamePrimary, Full: strings.TrimSpace(strings.Join(append(given, surname), " "))}
	if surname != "" && len(given) > 0 { // A single part may be the whole name.
		name.Surname, name.Given = surname, strings.Join(given, " ")
	}
	if name.Full != "" {
		p.addName(name, p.Line)
	}
}

// kindOf returns a segment's tag with its qualifier, such as "DTM+329".
func kindOf(seg *segment) string { return seg.tag() + "+" + seg.value(1, 0) }

// isPersonal reports whether a segment can only be about a traveller.
func isPersonal(seg *segment) bool {
	kind := kindOf(seg)
	return seg.tag() == "DOC" || kind == "ATT+2" || kind == "DTM+329"
}

// contradicts reports whether a segment gives the person a second sex or date of birth.
func (p *personReader) contradicts(seg *segment) bool {
	switch kindOf(seg) {
	case "ATT+2":
		return p.sexText != "" && p.sexText != sexTextOf(seg)
	case "DTM+329":
		return p.birthText != "" && p.birthText != seg.value(1, 1)
	}
	return false
}

func sexTextOf(att *segment) string { return strings.ToUpper(cmp.Or(att.value(3, 0), att.value(2, 0))) }

// read takes what a segment says about the person. Segments on the journey, seats and bags are ignored.
func (p *personReader) read(seg *segment) {
	if seg.tag() == "DOC" {
		p.readDocument(seg)
		return
	}
	if isStrayDate(seg) {
		p.strayDate = seg.line
	}
	switch kindOf(seg) {
	case "ATT+2":
		p.readSex(seg)
	case "DTM+329":
		p.birthText = seg.value(1, 1)
		p.Birth.From = p.readDate(seg, FieldBirth, p.year)
	case "LOC+180":
		p.birthPlace, _ = cleanName(cmp.Or(seg.value(3, 3), seg.value(2, 3)))
	case "NAT+2", "NAT+1":
		p.Nationality = cmp.Or(p.Nationality, p.readCountry(seg, FieldNationality))
	case "DTM+36":
		if p.document != nil {
			p.document.Expiry = p.readDate(seg, FieldExpiry, p.year+49)
		}
	case "LOC+91":
		if p.document != nil {
			p.document.Issuer = cmp.Or(p.readCountry(seg, FieldIssuer), p.document.Issuer)
		}
	}
}

func (p *personReader) readSex(att *segment) {
	switch p.sexText = sexTextOf(att); p.sexText {
	case "M", "F", "X":
		p.Sex = watchlist.Sex(p.sexText)
	case "", "U":
	default:
		p.warn(warnUnreadable(FieldSex, att.line))
	}
}

func (p *personReader) readDocument(doc *segment) {
	p.document = nil
	number := doc.value(2, 0)
	if number == "" {
		p.warn(warnUnreadable(FieldDocument, doc.line))
	} else if p.addDocument(watchlist.Document{Type: documentType(doc.value(1, 0)), Number: number}, doc.line) {
		p.document = &p.Documents[len(p.Documents)-1]
	}
}

// documentType converts the document codes of ICAO Doc 9303.
func documentType(code string) string {
	switch code = strings.ToUpper(code); {
	case strings.HasPrefix(code, "P"):
		return "passport"
	case strings.HasPrefix(code, "V"):
		return "visa"
	case code == "I" || code == "ID" || code == "IP":
		return "identity_card"
	}
	return "other"
}

// readCountry reads a code of two or three letters.
func (p *personReader) readCountry(seg *segment, field string) watchlist.Country {
	code := strings.ToUpper(seg.value(2, 0))
	if len(code) == 2 {
		if region, err := language.ParseRegion(code); err == nil {
			code = region.Canonicalize().ISO3()
		}
	}
	if code != "" && !country.Assigned(watchlist.Country(code)) {
		p.warn(warnUnreadable(field, seg.line))
		return ""
	}
	return watchlist.Country(code)
}

// readDate reads the date of a DTM segment, which lies in latestYear or before.
func (p *personReader) readDate(dtm *segment, field string, latestYear int) watchlist.PartialDate {
	text := dtm.value(1, 1)
	date, ok := parseDate(text, latestYear)
	if !ok && text != "" {
		p.warn(warnUnreadable(field, dtm.line))
	}
	return date
}

// parseDate reads YYMMDD or CCYYMMDD. Zeros, X or < stand for an unknown month or day, as in an MRZ.
func parseDate(text string, latestYear int) (watchlist.PartialDate, bool) {
	if len(text) != 6 && len(text) != 8 || text == "000000" {
		return watchlist.PartialDate{}, false
	}
	cut := len(text) - 4
	year, yearErr := strconv.ParseUint(text[:cut], 10, 16)
	monthDay, monthErr := strconv.ParseUint(strings.NewReplacer("XX", "00", "<<", "00").Replace(text[cut:]), 10, 16)
	date := watchlist.PartialDate{Year: int(year), Month: int(monthDay / 100), Day: int(monthDay % 100)}
	if len(text) == 6 {
		date.Year = latestYear - (latestYear-date.Year)%100
	}
	if yearErr != nil || monthErr != nil || date.IsZero() || !date.Valid() || date.Year > latestYear {
		return watchlist.PartialDate{}, false
	}
	return date, true
}

// finish returns the person once all their segments are read.
func (p *personReader) finish() Person {
	if p.zone != nil {
		p.addZone(p.zone, p.year)
	}
	if p.strayDate > 0 && p.Birth.From.IsZero() {
		p.warn(warnDamagedSegment(p.strayDate))
	}
	p.setBirthPlace(p.birthPlace, p.Line)
	p.addUntitledNames()
	p.warnOfMissingName()
	return p.Person
}
