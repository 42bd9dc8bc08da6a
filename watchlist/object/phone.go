package object

import (
	"strconv"
	"strings"

	"github.com/nyaruka/phonenumbers/v2"

	"vigie/internal/lazyregexp"
)

// A number with so many digits, without its country code and leading zeros, is taken whatever libphonenumber says. A listed number
// must still be found after its country's plan has changed.
const minNational, maxNational = 7, 11

const (
	maxCodeDigits = 3
	// unknownRegion is libphonenumber's name for no country.
	unknownRegion = "ZZ"
)

var (
	phoneRun = lazyregexp.New(`\(?(?:\+ ?\(?)?\d[\d ().-]{5,}\d`)
	// notPhone matches a date, and a number that a spreadsheet has rounded or given a decimal place.
	notPhone = lazyregexp.New(`(?i)(?:^|\s)(?:[0-3]\d[.-][01]\d[.-]20\d\d|20\d\d-[01]\d-[0-3]\d)\b|\d+e\+?\d+|\.0$`)
)

// renumberings are the plans that put digits before every number, which libphonenumber does not record. Each pattern matches a
// number of today, which has so many digits, and its group is the former number.
var renumberings = []struct {
	code    string
	digits  int
	pattern *lazyregexp.Regexp
}{
	{"220", 9, lazyregexp.New(`^8[3679](\d{7})$`)},    // The Gambia
	{"225", 10, lazyregexp.New(`^[02][157](\d{8})$`)}, // Côte d'Ivoire
	{"229", 10, lazyregexp.New(`^01(\d{8})$`)},        // Benin
}

// phone is one way to read a number's digits. The country code may be empty.
type phone struct{ code, national string }

// listPhoneReadings returns the ways to read a number: with a country code, without one, or both.
func listPhoneReadings(run string) (readings []phone) {
	digits, hasExitCode := strings.CutPrefix(keepDigits(run), "00")
	if hasExitCode || strings.Contains(run, "+") {
		return []phone{cutCountryCode(digits)}
	}
	readings = []phone{{national: digits}}
	// Spreadsheets drop the plus sign. Ten digits are also a national number in many places, so only an African code counts there.
	isLong := len(digits) > 10 && len(digits) < 2*minNational && digits[0] != '0'
	mayBeAfrican := len(digits) == 10 && digits[0] == '2'
	if isLong || mayBeAfrican {
		readings = append(readings, cutCountryCode(digits))
	}
	return readings
}

func keepDigits(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// cutCountryCode splits an international number. A code that is not assigned has three digits.
func cutCountryCode(digits string) phone {
	end := min(len(digits), maxCodeDigits)
	for length := 1; length < end && digits[0] != '0'; length++ {
		code, _ := strconv.Atoi(digits[:length])
		if phonenumbers.GetRegionCodeForCountryCode(code) != unknownRegion {
			end = length
		}
	}
	return phone{digits[:end], digits[end:]}
}

func (p phone) trimZeros() string { return strings.TrimLeft(p.national, "0") }

func (p phone) hasUsualLength() bool {
	return len(p.trimZeros()) >= minNational && len(p.trimZeros()) <= maxNational
}

// fitsPlan reports whether the number's country has numbers of its length.
func (p phone) fitsPlan() bool {
	if p.code == "" || len(p.trimZeros()) < minNational-1 {
		return false
	}
	for _, r := range renumberings {
		if p.code == r.code && len(p.national) == r.digits {
			return r.pattern.MatchString(p.national)
		}
	}
	number, err := phonenumbers.Parse("+"+p.code+p.national, unknownRegion)
	return err == nil && phonenumbers.IsPossibleNumberWithReason(number) == phonenumbers.IS_POSSIBLE
}

// listFormerForms returns the number as it was before a renumbering.
func (p phone) listFormerForms() (forms []form) {
	for _, r := range renumberings {
		if p.code != "" && p.code != r.code {
			continue
		}
		if m := r.pattern.FindStringSubmatch(p.national); m != nil {
			forms = append(forms, form{text: strings.TrimLeft(m[1], "0"), scope: scope{countryCode: r.code}, isPart: true})
		}
	}
	return forms
}

func listPhoneForms(text string) (forms []form) {
	runs := phoneRun.FindAllString(notPhone.ReplaceAllString(text, ";"), 2)
	if len(runs) != 1 || isPlaceholder(runs[0]) {
		return nil
	}
	for _, p := range listPhoneReadings(runs[0]) {
		if p.hasUsualLength() || p.fitsPlan() {
			forms = append(forms, form{text: p.trimZeros(), scope: scope{countryCode: p.code}})
			forms = append(forms, p.listFormerForms()...)
		}
	}
	return forms
}

// findPhones returns the phone numbers in a text, as they are written.
func findPhones(text string) (found []string) {
	for _, run := range phoneRun.FindAllString(notPhone.ReplaceAllString(text, ";"), -1) {
		if !strings.Contains(run, ")") {
			run = strings.TrimPrefix(run, "(")
		}
		if len(listPhoneForms(run)) > 0 {
			found = append(found, run)
			continue
		}
		for part := range strings.SplitSeq(run, " - ") {
			found = append(found, splitPhones(part)...)
		}
	}
	return found
}
