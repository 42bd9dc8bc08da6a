package region

import (
	"time"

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

// SharingDecision is a sharing policy, who put it in force, and when.
type SharingDecision struct {
	sharing.Policy
	By string
	At int64
}

// PartnerStatus is a partner and where the feed to it stands.
type PartnerStatus struct {
	watchlist.Partner
	Fingerprint string
	Sending     *PartnerSending
}

// PartnerSending is where the feed to a partner stands. Issued and Keyed are stamped times.
type PartnerSending struct {
	Feed                                string
	Epoch, Size, Records, Policy, KeyNo uint64
	Issued, Keyed                       int64
	Unfinished, Certified               bool
	// BodyVersion is the version of the bodies that the feed is published in.
	BodyVersion uint8
	// Outdated tells that the partner is not served, because it has not shown that it runs 1.5.0 or later.
	Outdated bool
	// History stands for all steps, to be compared with the partner's by voice.
	History string
	// Asked is when the partner last asked this node, zero for never; it had then verified the first Verified steps.
	Asked    time.Time
	Verified uint64
	// Ahead: these are more than this cluster has, in the same epoch. Another: they are other steps than this cluster's.
	Ahead, Another bool
	// Cosigned is up to which step the partner has signed too, CosignedAt when, 0 for never.
	Cosigned   uint64
	CosignedAt int64
	// Loss is nil unless the end of the feed was lost.
	Loss *FeedLoss
}

// FeedLoss says what became of the end of a feed that this cluster lost.
type FeedLoss struct {
	Epoch uint64
	// At is when the recipient backfilled what it holds, in Unix milliseconds, or 0.
	At int64
	// Returned, Ended, Unclear and Newer are as in the contract.
	Returned, Ended, Unclear, Newer, Photos uint64
	// Left is how many steps were left.
	Left uint64
}

// PartnerObstacle is one reason why nothing reaches a partner, or nothing comes from it. The contract lists the codes.
type PartnerObstacle struct {
	// Receiving is true if the obstacle is to the partner's list coming here.
	Receiving            bool
	Code, Detail, Remedy string
}

// PartnerDisclosure is a decision to show a partner more of one entry.
type PartnerDisclosure struct {
	To         watchlist.Country
	Entry      watchlist.EntryID
	Groups     sharing.Groups
	By, Reason string
	// At is a stamped time, Unix milliseconds.
	At int64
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

// UnsettledRecipient is as in the contract.
type UnsettledRecipient struct {
	Recipient, Cause string
	HeldBack         bool
	LostAfter        uint64
	Unread           []watchlist.EntryID
}

// PartnerToCall is a partner that has not confirmed a withdrawal.
type PartnerToCall struct {
	watchlist.Partner
	// Heard is its last contact, or zero. CutOff tells that waiting does not help, and IsFormer that it was removed.
	Heard            time.Time
	CutOff, IsFormer bool
}
