package request

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"vigie/index/listing"
	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// CutPage returns one page of a list. A limit of 0 is DefaultPage.
func CutPage[T any](all []T, offset, limit int) []T {
	rest := all[min(offset, len(all)):]
	return rest[:min(cmp.Or(limit, DefaultPage), len(rest))]
}

// SortKey is an item of a list with the text by which it is sorted.
type SortKey struct{ Key, ID string }

// SortKeys sorts the items of a list, backwards if the parameter sort begins with a minus sign.
func SortKeys(keys []SortKey, sort string) {
	slices.SortFunc(keys, func(a, b SortKey) int { return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.ID, b.ID)) })
	if strings.HasPrefix(sort, "-") {
		slices.Reverse(keys)
	}
}

// FoldNumber returns a number or a reference without what people write in different ways: case, accents, spaces and punctuation.
func FoldNumber(text string) string { return strings.Join(cell.Words(text), "") }

// ParseSearch reads the header X-Vigie-Search, and returns its text as FoldNumber does.
func ParseSearch(header string) (string, error) {
	text, err := url.PathUnescape(header)
	if err != nil || (text != "" && FoldNumber(text) == "") {
		return "", FailDetail("invalid_request", "X-Vigie-Search: send a percent-encoded text with a letter or a digit.")
	}
	return FoldNumber(text), nil
}

var shortNumber = lazyregexp.New(`^(?:№|n°|…|\.\.\.)?\s*([0-9a-f]{3})[\s-]?([0-9a-f]{3})$`)

// ReadShortNumber returns the six characters of a typed ticket, or of an entry's short number, which is the end of its id. It
// returns "" for any other text.
func ReadShortNumber(text string) string {
	parts := shortNumber.FindStringSubmatch(strings.ToLower(strings.TrimSpace(text)))
	if parts == nil {
		return ""
	}
	return parts[1] + parts[2]
}

// FindByShortNumber returns the entries whose short number a text is.
func FindByShortNumber(entries *listing.Index, text string) (ids []watchlist.EntryID) {
	number := ReadShortNumber(text)
	if number == "" {
		return nil
	}
	for _, r := range entries.ListRows(listing.ByID) {
		if strings.HasSuffix(string(r.ID), number) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}
