package cell

import "vigie/internal/lazyregexp"

// mark matches a cross, a tick or any other lone symbol, the letters that Wingdings draws as such, and a ticked "yes".
var mark = lazyregexp.New(`(?i)^[\[(]?[xûüýþ•*\p{So}\p{Sm}\p{Co}]\x{fe0f}?[\])]?$|` +
	`^(?:☐ ?\pL+\s+)?[☒☑] ?(?:oui|yes|sim?)\b|^(?:\pL+ ?☐\s+)?(?:oui|yes|sim?) ?[☒☑]`)

// IsMark reports whether a cell holds a sign that singles its row out. An empty box is none.
func IsMark(text string) bool {
	switch text {
	case "", "☐", "□", "○", "−":
		return false
	}
	return mark.MatchString(text)
}
