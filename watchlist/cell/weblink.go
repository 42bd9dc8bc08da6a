package cell

import (
	"strings"

	"vigie/internal/lazyregexp"
)

var address = lazyregexp.New(`(?i)\b(?:(?:https?|ftp)://|www\.)[^\s<>"|;]+`)

// ListLinks returns the addresses in a text.
func ListLinks(text string) []string {
	if !strings.Contains(text, "://") && !strings.Contains(text, "ww.") && !strings.Contains(text, "WW.") {
		return nil
	}
	return address.FindAllString(text, -1)
}

// DropLinks returns a text without its addresses.
func DropLinks(text string) string {
	if ListLinks(text) == nil {
		return text
	}
	return strings.Trim(address.ReplaceAllString(text, ""), " \n|;")
}
