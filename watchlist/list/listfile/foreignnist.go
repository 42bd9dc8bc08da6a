package listfile

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// interpolFields says what the fields of a Type-2 record hold in INTERPOL's implementation.
var interpolFields = map[int]string{
	7: "case_reference", 10: "id", 21: "offence_code", 30: "name", 34: "alias", 35: "birth", 36: "birth_range", 37: "birth_place",
	38: "nationality", 39: "sex", 54: "offence", 75: "father", 76: "mother", 92: "expires_at",
	95: "civil_code", 96: "civil",
}

var interpolDomain = lazyregexp.New(`(?i)^\s*INT(ERPOL|-?I)?([^a-z]|$)`)

var warnDomain = &cell.Error{Code: "nist_domain", Detail: "field 1.013 does not name INTERPOL's numbering, so only the Type-2 " +
	"fields that were given as columns are read, such as 2.018=name"}

// readNIST reads ANSI/NIST-ITL transactions in the traditional encoding. Each describes one person.
func readNIST(file []byte, opt *ForeignOptions) (*ForeignFile, error) {
	assigned, err := readFieldMapping(opt.Fields)
	if err != nil {
		return nil, err
	}
	f := &ForeignFile{Format: NIST}
	for len(bytes.Trim(file, "\x00\r\n\x1a ")) > 0 {
		var records []nistRecord
		if records, file, err = splitTransaction(file); err != nil {
			return nil, err
		}
		p, err := f.newPerson(1, string(records[0].fields[9]), opt)
		if err != nil {
			return nil, err
		}
		meanings := maps.Clone(interpolFields)
		isInterpol := interpolDomain.Match(records[0].fields[13])
		if !isInterpol {
			// A migrant is refused even so: no other numbering has reason to write this code into that field.
			meanings, p.Warnings = map[int]string{21: "offence_code"}, append(p.Warnings, warnDomain)
		}
		maps.Copy(meanings, assigned)
		values := map[string][]string{}
		for _, r := range records {
			if r.kind == 2 {
				collectValues(p, values, r, meanings)
				if isInterpol { // An unknown numbering may hold what is never stored, such as a race.
					keepOtherFields(p, r, meanings)
				}
			} else if r.kind == 10 && string(r.fields[3]) == "FACE" { // scars and tattoos share the type
				p.Pictures = append(p.Pictures, r.fields[imageField])
			}
		}
		readDescription(p, values)
		p.judgeTransaction(string(bytes.ToValidUTF8(records[0].fields[4], nil)),
			strings.Join(slices.Concat(values["civil_code"], values["civil"]), "; "))
	}
	return f, nil
}

func readFieldMapping(fields map[string]string) (map[int]string, error) {
	known := append(slices.Sorted(maps.Values(interpolFields)), "unused")
	assigned := map[int]string{}
	for tag, meaning := range fields {
		number, err := strconv.Atoi(strings.TrimPrefix(tag, "2."))
		if err != nil || !slices.Contains(known, meaning) {
			return nil, sheet.Error{Line: 1, Field: tag, Detail: "give a Type-2 field such as 2.018, " +
				"as one of " + strings.Join(known, ", ")}
		}
		assigned[number] = meaning
	}
	return assigned, nil
}

// decodeField returns a field's text, and refuses the person if it is garbled. A field of binary data has no text.
func (p *ForeignPerson) decodeField(field []byte) string {
	if bytes.Contains(field, []byte{0}) {
		return ""
	}
	text, err := sheet.Text(field)
	if err != nil {
		p.Refusal = cmp.Or(p.Refusal, &cell.Error{Code: "name_encoding", Detail: wrongEncoding})
	}
	return string(text)
}

// collectValues adds the subfields of a Type-2 record to the values of their meaning. Slashes join their items.
func collectValues(p *ForeignPerson, values map[string][]string, r nistRecord, meanings map[int]string) {
	for _, number := range slices.Sorted(maps.Keys(r.fields)) {
		if meaning := meanings[number]; meaning != "" {
			subfields := strings.Split(strings.ReplaceAll(p.decodeField(r.fields[number]), itemSeparator, "/"), subfieldSeparator)
			values[meaning] = append(values[meaning], subfields...)
		}
	}
}

// keepOtherFields keeps the fields without a meaning among the facts. Those up to 2.005 describe the record itself.
func keepOtherFields(p *ForeignPerson, r nistRecord, meanings map[int]string) {
	for _, number := range slices.Sorted(maps.Keys(r.fields)) {
		if number > 5 && meanings[number] == "" {
			text := p.decodeField(r.fields[number])
			p.addNamedFact(fmt.Sprintf("field 2.%03d", number), text)
			p.judgeRemark(text)
		}
	}
}

func readDescription(p *ForeignPerson, values map[string][]string) {
	first := func(meaning string) string { return tidy(cmp.Or(values[meaning]...)) }
	p.ID = cmp.Or(first("id"), p.ID)
	p.Entry.CaseReference = first("case_reference")
	for _, text := range slices.Concat(values["name"], values["alias"]) {
		// A name is FAMILY/GIVEN/GIVEN, or elsewhere FAMILY,GIVEN.
		surname, given, both := strings.Cut(strings.ReplaceAll(text, ",", "/"), "/")
		if both {
			p.addName(watchlist.Name{Kind: watchlist.NameAlias, Surname: surname, Given: strings.ReplaceAll(given, "/", " ")})
		} else {
			p.addName(watchlist.Name{Kind: watchlist.NameAlias, Full: text})
		}
	}
	for _, date := range values["birth"] {
		p.addBirths(date)
	}
	for _, text := range values["birth_range"] {
		if from, to, ok := cutDateRange(text); ok {
			text = from + " to " + to
		}
		p.addBirths(text)
	}
	p.addBirthPlaces(values["birth_place"])
	for _, text := range values["nationality"] {
		code, _, _ := strings.Cut(text, "/") // free text may follow the code
		p.addNationality(code)
	}
	p.setSex(first("sex"))
	p.Entry.Parents = watchlist.Parents{Father: tidy(strings.ReplaceAll(first("father"), "/", " "))}
	p.Entry.Parents.Mother = tidy(strings.ReplaceAll(first("mother"), "/", " "))
	p.setOffence(values["offence_code"], strings.Join(values["offence"], "; "), first("expires_at"))
	p.requirePerson()
}

// cutDateRange reads two dates of eight digits, and returns them with hyphens.
func cutDateRange(text string) (from, to string, ok bool) {
	digits := strings.Join(cell.Words(text), "")
	if len(digits) != 16 {
		return "", "", false
	}
	return digits[:4] + "-" + digits[4:6] + "-" + digits[6:8], digits[8:12] + "-" + digits[12:14] + "-" + digits[14:], true
}
