package cell

import (
	"strings"

	"vigie/internal/lazyregexp"
)

// marker matches the number or letter of an item: "(1)", "2)", "a)".
var marker = lazyregexp.New(`^(?:\((?:\d\d?|[a-zA-E])\)|(?:\d\d?|[a-zA-E])\))`)

// dottedMarker matches "1. " and "2- ", which number items only in a text that dottedList matches.
var dottedMarker = lazyregexp.New(`(?:^|\s)(\d)[.-] `)

var dottedList = lazyregexp.New(`^1[.-] .{4,}\s2[.-] `)

// SplitItems cuts a text at the numbers or letters of its items and at any of the separators, except within brackets. It returns no
// empty item.
func SplitItems(text, separators string) (found []string) {
	if strings.HasPrefix(text, "1") && dottedList.MatchString(text) {
		text = dottedMarker.ReplaceAllString(text, " ($1) ")
	}
	start, depth := 0, 0
	add := func(end, next int) {
		if item := strings.Trim(text[start:end], " ,;\r\n"); item != "" {
			found = append(found, item)
		}
		start = next
	}
	hasBracket := strings.Contains(text, ")")
	for i := 0; i < len(text); i++ {
		beginsWord := i == 0 || strings.IndexByte(" ,;:.)\n", text[i-1]) >= 0
		if hasBracket && depth == 0 && beginsWord {
			// A bracket at the very end numbers nothing: it may be a check digit.
			if n := len(marker.FindString(text[i:])); n > 0 && i+n < len(text) {
				add(i, i+n)
				i += n - 1
				continue
			}
		}
		switch {
		case text[i] == '(' && hasBracket:
			depth++
		case text[i] == ')':
			depth = max(0, depth-1)
		case depth == 0 && strings.IndexByte(separators, text[i]) >= 0:
			add(i, i+1)
		}
	}
	add(len(text), len(text))
	return found
}
