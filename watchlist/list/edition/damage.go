package edition

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

func isLost(r rune) bool { return r == '?' || r == utf8.RuneError }

// IsMisencoded reports whether text is sound with its rarer letters lost, or with its UTF-8 read as Windows-1252.
func IsMisencoded(text, sound string) bool {
	if text == sound || utf8.RuneCountInString(sound) == len(sound) {
		return false
	}
	if misread, err := charmap.Windows1252.NewDecoder().String(sound); err == nil && misread == text {
		return true
	}
	letters, hasLoss := []rune(text), false
	for _, want := range sound {
		// Windows writes two question marks for a letter beyond 16 bits, as those of Adlam are.
		if want > 0xFFFF && len(letters) > 1 && isLost(letters[0]) && utf8.RuneCountInString(text) > utf8.RuneCountInString(sound) {
			letters = letters[1:]
		}
		if len(letters) == 0 || letters[0] != want && want < utf8.RuneSelf {
			return false
		}
		hasLoss = hasLoss || letters[0] != want && isLost(letters[0])
		letters = letters[1:]
	}
	return hasLoss && len(letters) == 0
}

var (
	number     = regexp.MustCompile(`^\+?\d[\d ]*([.,]\d+)?$`)
	scientific = regexp.MustCompile(`^\d([.,]\d+)?[Ee]\+\d+$`)
	likeADate  = regexp.MustCompile(`^\d+[/.-]\d+([/.-]\d+)?$`)
	dayNumber  = regexp.MustCompile(`^\d{5}$`)
	wholeDate  = regexp.MustCompile(`^(\d\d?[/.]\d\d?[/.](\d\d){1,2}|\d{4}-\d\d-\d\d)$`)
	namedMonth = regexp.MustCompile(`(?i)^(\d+[ /-])?(jan|f[eé][bv]|mar|a[pbv]r|ma[iy]|ju[inl]|a[uog]|se[pt]|o[cu]t|nov|d[eé][cz])` +
		`\pL*\.?([ /-]\d+)?$`)
)

// IsRetyped reports whether text is what becomes of sound when a spreadsheet takes it for a number or a date.
func IsRetyped(text, sound string) bool {
	return text != sound && text != "" && (number.MatchString(sound) && isRounded(text, sound) || isTakenForDate(text, sound))
}

// IsDayNumber reports whether text may be the number of the day for which a spreadsheet has taken sound.
func IsDayNumber(text, sound string) bool {
	return dayNumber.MatchString(text) && likeADate.MatchString(sound)
}

func isRounded(text, sound string) bool {
	const exactDigits = 15
	plain := strings.NewReplacer(" ", "", ",", ".")
	value, err := strconv.ParseFloat(plain.Replace(text), 64)
	was, _ := strconv.ParseFloat(plain.Replace(sound), 64)
	switch digits := strings.TrimLeft(plain.Replace(sound), "+0"); {
	case err != nil:
		return false
	case scientific.MatchString(text):
		return value > 0.99*was && value < 1.01*was
	case len(digits) > exactDigits:
		return text == digits || text == digits[:exactDigits]+strings.Repeat("0", len(digits)-exactDigits)
	}
	return value == was && len(text) < len(sound)
}

func isTakenForDate(text, sound string) bool {
	if !likeADate.MatchString(sound) {
		return false
	}
	had, has := listNumbers(sound), listNumbers(text)
	lost := slices.DeleteFunc(slices.Clone(had), func(n int) bool { return slices.Contains(has, n) })
	if namedMonth.MatchString(text) {
		return len(lost) == 0 || len(lost) == 1 && lost[0] <= 12
	}
	return wholeDate.MatchString(text) && len(lost) == 0
}

// listNumbers returns the numbers in a text, with two digits for what may be a year.
func listNumbers(text string) (numbers []int) {
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsDigit(r) }) {
		n, _ := strconv.Atoi(part)
		if n >= 1900 && n < 2100 {
			n %= 100
		}
		numbers = append(numbers, n)
	}
	return numbers
}
