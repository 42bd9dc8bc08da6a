package field

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/plaintext"
)

// A few characters would not survive in a cell, so a table has their code instead: \u{7c} for a bar.
var characterCode = lazyregexp.New(`\\u\{[0-9a-fA-F]{1,6}\}`)

// escapeText replaces the fragile characters of a text, and the given separators, by their codes.
func escapeText(text, separators string) string {
	var out strings.Builder
	copied := 0
	for at, r := range text {
		if end := at + utf8.RuneLen(r); isFragile(r, text[:at], text[end:]) || strings.ContainsRune(separators, r) {
			fmt.Fprintf(&out, `%s\u{%x}`, text[copied:at], r)
			copied = end
		}
	}
	if copied == 0 {
		return text
	}
	return out.String() + text[copied:]
}

// isFragile reports whether reading a cell would drop or change a character between two texts, or the character
// could change how the cell is shown.
func isFragile(r rune, before, after string) bool {
	switch r {
	case '\\':
		return strings.HasPrefix(after, "u{")
	case '_': // a workbook writes characters as _x000D_
		return len(after) > 5 && after[0] == 'x' && strings.Trim(after[1:5], "0123456789abcdefABCDEF") == ""
	case '\'':
		return before == "" && beginsFormula(after)
	case '\u00a0', '\ue000', '\ufffe', '\uffff': // the table reader replaces the first two, and XML forbids the others
		return true
	}
	return plaintext.IsControl(r) || (before == "" || after == "") && (unicode.IsSpace(r) || unicode.Is(unicode.Cf, r))
}

// unescapeText undoes escapeText. It drops the spaces that people leave around a value.
func unescapeText(text string) string {
	if text = strings.TrimSpace(text); !strings.Contains(text, `\u{`) {
		return text
	}
	return characterCode.ReplaceAllStringFunc(text, func(code string) string {
		n, _ := strconv.ParseInt(code[3:len(code)-1], 16, 32) // the pattern admits only numbers
		return string(rune(n))
	})
}

func beginsFormula(text string) bool { return text != "" && strings.IndexByte("=+-@", text[0]) >= 0 }

// GuardFormula puts an apostrophe before a CSV cell that a spreadsheet would run as a formula.
func GuardFormula(cell string) string {
	if beginsFormula(cell) {
		return "'" + cell
	}
	return cell
}

// UnguardFormula undoes GuardFormula.
func UnguardFormula(cell string) string {
	if rest, guarded := strings.CutPrefix(cell, "'"); guarded && beginsFormula(rest) {
		return rest
	}
	return cell
}
