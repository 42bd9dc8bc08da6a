package weblink

import (
	"strings"

	"vigie/watchlist/internal/lazyregexp"
)

var address = lazyregexp.New(`(?i)\b(?:(?:https?|ftp)://|www\.)[^\s<>"|;]+`)

// List returns the addresses in a text.
func List(text string) []string {
	if !strings.Contains(text, "://") && !strings.Contains(text, "ww.") && !strings.Contains(text, "WW.") {
		return nil
	}
	return address.FindAllString(text, -1)
}

// Drop returns a text without its addresses.
func Drop(text string) string {
	if List(text) == nil {
		return text
	}
	return strings.Trim(address.ReplaceAllString(text, ""), " \n|;")
}
