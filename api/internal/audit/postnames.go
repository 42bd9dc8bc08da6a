package audit

import "vigie/watchlist"

// postNames holds the first spelling that was seen of each post or service, by watchlist.OfficeKey.
type postNames map[string]string

// unifySpelling returns the spelling under which a post is counted.
func (p postNames) unifySpelling(name string) string {
	key := watchlist.OfficeKey(name)
	if _, isKnown := p[key]; !isKnown {
		p[key] = name
	}
	return p[key]
}
