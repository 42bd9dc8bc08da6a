package access

import "vigie/watchlist"

// StopPlace says what a stop depends on.
type StopPlace struct {
	Entry watchlist.EntryID
	// Partner is the country that has the traveller, or "" for this one.
	Partner string
	// EdgePost and Node name the machine that searched, while the traveller is still at its post.
	EdgePost string
	Node     watchlist.NodeID
}

// Involves reports whether a stop is in a country, or on one of its entries.
func (p StopPlace) Involves(country string) bool {
	return p.Partner == country || string(p.Entry.Origin()) == country
}
