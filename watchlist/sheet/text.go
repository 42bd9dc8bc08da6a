package sheet

import (
	"bytes"
	"fmt"
	"strings"

	"vigie/internal/lazyregexp"
)

// Error is what is wrong with a file or with one of its rows.
type Error struct {
	// Line counts from 1.
	Line int
	// Field is the header of a column, "" for the whole row or file.
	Field string
	// Code is CodeEncoding or "".
	Code   string
	Detail string
}

// Error implements error as "line N: field: detail".
func (e Error) Error() string {
	if e.Field == "" {
		return fmt.Sprintf("line %d: %s", e.Line, e.Detail)
	}
	return fmt.Sprintf("line %d: %s: %s", e.Line, e.Field, e.Detail)
}

// packed begins workbooks: .xlsx and .ods, which are zip files, and .xls.
var packed = [][]byte{[]byte("PK\x03\x04"), []byte("\xd0\xcf\x11\xe0")}

func isPacked(file []byte) bool {
	return bytes.HasPrefix(file, packed[0]) || bytes.HasPrefix(file, packed[1])
}

// endLines ends lines as others do where a program ended them as old Macs did.
func endLines(b []byte) []byte {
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
func Failed(cell string) bool {
	return strings.ContainsAny(cell, "#:") && failed.MatchString(cell)
}

// IsNotAvailable reports whether a cell holds #N/A, the one such value that hides nothing: a look-up found no entry.
func IsNotAvailable(cell string) bool { return cell == "#N/A" || cell == "#N/D" }

// NoValue says so.
const NoValue = "a spreadsheet has no value here, or no room to show it: mend the formula or the width of the column, and save the list again"
