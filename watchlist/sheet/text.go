package sheet

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"vigie/internal/lazyregexp"
)

// Error is what is wrong with a file or with one of its rows.
type Error struct {
	// Line counts from 1.
	Line int
	// Field is the header of a column, "" for the whole row or file.
	Field  string
	Detail string
}

// Error implements error as "line N: field: detail".
func (e Error) Error() string {
	if e.Field == "" {
		return fmt.Sprintf("line %d: %s", e.Line, e.Detail)
	}
	return fmt.Sprintf("line %d: %s: %s", e.Line, e.Field, e.Detail)
}

// OtherEncoding is the detail of an Error of Text about a file that is no text in UTF-8.
const OtherEncoding = "the text is not UTF-8: save the file as CSV UTF-8, or as a text in UTF-8"

var (
	utf8Mark  = []byte("\xef\xbb\xbf")
	wideMarks = [][]byte{[]byte("\xff\xfe"), []byte("\xfe\xff")}
	// packed begins workbooks: .xlsx and .ods, which are zip files, and .xls.
	packed = [][]byte{[]byte("PK\x03\x04"), []byte("\xd0\xcf\x11\xe0")}
)

// Marked reports whether a file says by its first bytes that it is Unicode.
func Marked(b []byte) bool { return begins(b, utf8Mark) || begins(b, wideMarks...) }

func begins(b []byte, with ...[]byte) bool {
	return slices.ContainsFunc(with, func(w []byte) bool { return bytes.HasPrefix(b, w) })
}

// Text gives a file's text as UTF-8 without a byte order mark; its lines end with \n or
// \r\n. The error is an Error: the file is none in UTF-8 or, with a byte order mark, UTF-16.
func Text(b []byte) ([]byte, error) {
	if begins(b, packed...) {
		return nil, Error{Line: 1, Detail: "this is a workbook, not a text: save its sheet as CSV UTF-8"}
	}
	if begins(b, wideMarks...) {
		var err error
		if b, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), b); err != nil {
			return nil, Error{Line: 1, Detail: "the file begins as UTF-16 and is not: save it as CSV UTF-8"}
		}
	}
	b = bytes.TrimPrefix(b, utf8Mark)
	if at := odd(b); at >= 0 {
		return nil, Error{Line: 1 + bytes.Count(b[:at], []byte("\n")), Detail: OtherEncoding}
	}
	return Lines(b), nil
}

// odd finds the first byte that no text in UTF-8 has, -1 for none.
func odd(b []byte) int {
	if at := bytes.IndexByte(b, 0); at >= 0 || utf8.Valid(b) {
		return at
	}
	for at := 0; ; {
		r, n := utf8.DecodeRune(b[at:])
		if r == utf8.RuneError && n < 2 {
			return at
		}
		at += n
	}
}

// Lines ends lines as others do where a program ended them as old Macs did.
func Lines(b []byte) []byte {
	if endsLinesWithLineFeed(b) {
		return b
	}
	return bytes.ReplaceAll(b, []byte("\r"), []byte("\n"))
}

// endsLinesWithLineFeed reports whether a text has a line feed that is not merely a break within a quoted cell.
func endsLinesWithLineFeed(b []byte) bool {
	isQuoted := false
	for part := range bytes.SplitSeq(b, []byte(`"`)) {
		if !isQuoted && bytes.ContainsRune(part, '\n') {
			return true
		}
		isQuoted = !isQuoted
	}
	// A stray quote may have hidden every line end.
	return bytes.Contains(b, []byte("\r\n"))
}

// Yes reads a cell that says true or false, also as a French or Portuguese spreadsheet
// writes it; ok is false when it says neither.
func Yes(cell string) (yes, ok bool) {
	switch strings.ToLower(strings.TrimSpace(cell)) {
	case "true", "t", "1", "yes", "y", "vrai", "oui", "verdadeiro", "sim":
		return true, true
	case "false", "f", "0", "no", "n", "faux", "non", "falso", "não", "nao":
		return false, true
	}
	return false, false
}

// failed is what spreadsheets put where a formula has no result, in any language.
var failed = lazyregexp.New(`^(#[\p{Lu}/0]+[!?]|#N/[AD]|##+|Err:[0-9]{3})$`)

// Failed reports whether a cell holds no value but what a spreadsheet shows for one that it
// does not have or has no room for: #N/A, #REF!, #NOM?, ####.
func Failed(cell string) bool { return failed.MatchString(cell) }

// IsNotAvailable reports whether a cell holds #N/A, the one such value that hides nothing: a look-up found no entry.
func IsNotAvailable(cell string) bool { return cell == "#N/A" || cell == "#N/D" }

// NoValue says so.
const NoValue = "a spreadsheet has no value here, or no room to show it: mend the formula or the width of the column, and save the list again"

// misread finds the traces of an encoding taken for another in a name: letters that were
// given up, UTF-8 read as Windows-1252 (KantÃ©, Ø§Ù„), files of MS-DOS and Macintosh read so
// (Kant‚, KantŽ), and Arabic letters read so (ãÍãÏ).
var misread = lazyregexp.New(`[\x{FFFD}\x{80}-\x{9F}‚ˆ‰‡]|` +
	`ƒ([^aeiouɛɔ]|$)|` + // before a vowel it is a letter of Ewe
	`[ÃÄÅØÙÚÛ][€¡-ª¬-º¼-¿]|Ã[‘’“”•–—…«»]\pL|Â[¡-¿]|â€|` +
	`[a-zà-ÿ][ŠŽ]|[À-ÖØ-öø-ÿ]{3}`)

// Misread reports whether a name shows such traces.
func Misread(name string) bool {
	// Every trace has a character beyond ASCII, and the pattern is slow.
	return strings.ContainsFunc(name, func(r rune) bool { return r >= utf8.RuneSelf }) && misread.MatchString(name)
}
