package region

import (
	"cmp"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// CountryStatus is what this country is to its partners.
type CountryStatus struct {
	Country watchlist.Country
	SetUp   bool
	// Border holds no secrets here.
	Border    watchlist.Border
	Certified bool
	// Until is when the certificate ends, Unix milliseconds, 0 when it is not good now.
	Until int64
	// Request is the text of the next certificate, Card the country's card.
	Request, Card, Fingerprint string
}

// PartnerStatus is a partner and where the feed to it stands.
type PartnerStatus struct {
	watchlist.Partner
	Fingerprint string
	Sending     *PartnerSending
}

// PartnerSending is where the feed to a partner stands.
type PartnerSending struct {
	registry.Feed
	// Seen is the partner's last request to this node, or zero.
	Seen      feedserve.Contact
	Certified bool
	// History stands for all steps, to be compared with the partner's by voice.
	History string
}

// IsPartnerAhead reports whether the partner has verified more steps than this cluster has, in the same epoch.
func (f *PartnerSending) IsPartnerAhead() bool {
	return f.Seen.Epoch == f.Epoch && f.Seen.Size > f.Size
}

// LastCosigned returns up to which step the partner has signed too, and when. It is zero if the partner never has.
func (f *PartnerSending) LastCosigned() registry.Cosigned {
	return *cmp.Or(f.Cosigned, &registry.Cosigned{})
}

// PartnerObstacle is one reason why nothing reaches a partner, or nothing comes from it. The contract lists the codes.
type PartnerObstacle struct {
	// Receiving is true if the obstacle is to the partner's list coming here.
	Receiving            bool
	Code, Detail, Remedy string
}

// DisclosedPart is one group of fields of a partner's entry, as a revision had it.
type DisclosedPart struct {
	Group sharing.Groups
	// Entry has that group alone.
	Entry *watchlist.Entry
	// At is when it came, Unix milliseconds.
	At int64
}

// EntryHolder is what a partner country was told last of an entry. Times are Unix milliseconds.
type EntryHolder struct {
	Partner  watchlist.Country
	Revision uint64
	// Gone: it was told to delete its copy, at ToldAt.
	Gone   bool
	ToldAt int64
	// Confirmed is true if the partner says that it has complied. SignedAt is when its signature on that arrived, or 0.
	Confirmed bool
	SignedAt  int64
	// BodyVersion is the version of the bodies that the partner's feed is published in.
	BodyVersion uint8
}

// ReturnedRecord is an entry or a reported document that partners or posts gave back.
type ReturnedRecord struct {
	ID       string
	Report   bool
	Revision uint64
	// Groups are those that came back; none: it is off the list.
	Groups sharing.Groups
	// LostPhotos counts the photos that nobody had to give back.
	LostPhotos int
	From       []string
	At         int64
	// NotHeldBy, Leaves, Conflict and ReleaseUnknown are as in the contract.
	NotHeldBy, Leaves        []string
	Conflict, ReleaseUnknown bool
}

// PartnerToCall is a partner that has not confirmed a withdrawal.
type PartnerToCall struct {
	watchlist.Partner
	// Heard is its last contact, or zero. CutOff tells that waiting does not help, and IsFormer that it was removed.
	Heard            time.Time
	CutOff, IsFormer bool
	// LacksSince is the time of the withdrawal, in Unix milliseconds, or 0.
	LacksSince int64
}
