package watchlist

// CourierOrder says which file to write for a partner. The zero value is the weekly one, with the whole list.
type CourierOrder struct {
	// From, unless it is 0, leaves out the steps that the partner has.
	From uint64
	// LostAfter is how many steps of its own feed the partner has left after a loss, or 0.
	LostAfter uint64
	// IsFirst tells that the partner has nothing of the feed, whatever it has confirmed.
	IsFirst bool
}

// CourierContents says what a courier's file holds.
type CourierContents struct {
	Entries, Documents, HitReports, Disclosures, Photos int
	// Withdrawals counts those that the partner has not confirmed.
	Withdrawals int
	// LeftOut counts the photos and disclosures that the partner may see, and that the file lacks.
	LeftOut     int
	BodyVersion uint8
}
