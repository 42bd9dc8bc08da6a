package object

import (
	"regexp"
	"strings"
)

// The digits of a phone number without its country code and leading zeros. The Gambia has seven.
const minNational, maxNational = 7, 11

var (
	phoneRun = regexp.MustCompile(`\(?(?:\+ ?\(?)?\d[\d ().-]{5,}\d`)
	// countryCode matches the code that an international number begins with. No code is the beginning of another.
	countryCode = regexp.MustCompile(`^(?:[17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})`)
	nonDigits   = regexp.MustCompile(`\D`)
	// notPhone matches a date, and a number that a spreadsheet has rounded or given a decimal place.
	notPhone = regexp.MustCompile(`(?i)(?:^|\s)(?:[0-3]\d[.-][01]\d[.-]20\d\d|20\d\d-[01]\d-[0-3]\d)\b|\d+e\+?\d+|\.0$`)
)

func listPhoneForms(text string) (forms []form) {
	runs := phoneRun.FindAllString(notPhone.ReplaceAllString(text, ";"), 2)
	if len(runs) != 1 {
		return nil
	}
	add := func(code, national string) {
		national = strings.TrimLeft(national, "0")
		if len(national) >= minNational && len(national) <= maxNational {
			forms = append(forms, form{national, code})
		}
	}
	digits, isInternational := strings.CutPrefix(nonDigits.ReplaceAllString(runs[0], ""), "00")
	if isInternational = isInternational || strings.Contains(runs[0], "+"); !isInternational {
		add("", digits)
	}
	// Spreadsheets drop the plus sign. Ten digits are also a national number in many places, so only an African code counts there.
	mayHaveCode := len(digits) > 10 && len(digits) < 2*minNational && digits[0] != '0' || len(digits) == 10 && digits[0] == '2'
	if isInternational || mayHaveCode {
		code := countryCode.FindString(digits)
		add(code, digits[len(code):])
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
		} else if parts := strings.Split(run, " - "); len(parts) > 1 {
			found = append(found, parts...)
		} else if half := len(run) / 2; len(run)%2 == 1 && (run[half] == ' ' || run[half] == '-') {
			found = append(found, run[:half], run[half+1:]) // two numbers that are written alike
		}
	}
	return found
}
