package backend

import (
	"context"
	"io"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Partners describes what is shared with partner countries. Its methods read this node's copy.
type Partners interface {
	Country() (CountryStatus, error)
	// Partners lists them by country.
	Partners() ([]PartnerStatus, error)
	// Sharing is the policy in force, or an earlier one by its version; without any, the empty policy of this country. It fails with
	// watchlist.ErrNotFound for a version that there was not.
	Sharing(version uint64) (SharingDecision, error)
	// WriteFile writes a courier's file. It calls announce before it writes the first byte.
	WriteFile(
		ctx context.Context, c watchlist.Country, o watchlist.CourierOrder, announce func(watchlist.CourierContents), w io.Writer,
	) error
	// Obstacles may read the whole list and ask the partner, for a few seconds. held is zero if nothing was received.
	Obstacles(ctx context.Context, p PartnerStatus, held watchlist.PartnerList) ([]PartnerObstacle, error)
}

// PartnerKeys draws the secrets that go into commands, and reads cards.
type PartnerKeys interface {
	// SetUp completes what an administrator said of the country; newKey draws another online key.
	SetUp(said watchlist.Border, newKey bool) (command.BorderPut, error)
	// Pair reads a card whose fingerprint was read out. Errors are ValidationErrors.
	Pair(card, fingerprint string, follow, replace bool) (command.PartnerPut, error)
	// Rekey fails with watchlist.ErrNotFound for a country without a feed.
	Rekey(c watchlist.Country) (command.FeedRekey, error)
	// Copy is what a partner that may see these groups gets of an entry.
	Copy(e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, error)
	// ReplaceKeys returns the raft index of the change, or 0 if there are no such keys.
	ReplaceKeys(ctx context.Context, actor string) (uint64, error)
}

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

// PartnerFeeds is what this cluster receives of partner countries.
type PartnerFeeds interface {
	// ImportFeed takes over a file of a partner's feed, or a part of one. It fails with a *watchlist.FeedError for what does not
	// hold, and with watchlist.ErrNotFound for a country that is no partner.
	ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error
	// PartnerLists reads memory.
	PartnerLists() []watchlist.PartnerList
}

// Disclosures lists what is shown of single entries beyond the sharing policies. Its methods read this node's copy.
type Disclosures interface {
	// Disclosures lists what partners are shown of ours, oldest decision first.
	Disclosures() ([]PartnerDisclosure, error)
	// Disclosed returns what its owner has disclosed of a partner's entry, none for others.
	Disclosed(e watchlist.EntryID) ([]DisclosedPart, error)
	// Holders returns the present partners that were shown an entry of ours, also one that was erased.
	Holders(e watchlist.EntryID) ([]EntryHolder, error)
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

// EdgePosts lists and invites the posts that follow this cluster's signed feed. Its methods read this node's copy.
type EdgePosts interface {
	EdgePosts() ([]EdgePostStatus, error)
	// Invite returns the command that invites a post, and the secret invitation with which its machine joins.
	Invite(name string, addresses []string) (put command.EdgePostPut, invitation string, err error)
	// MoveHome has this cluster, an edge post, ask its home at other addresses. The error wraps watchlist.ErrNotFound where it is
	// none.
	MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error)
	// ListPostAddresses says where posts can call.
	ListPostAddresses() ([]string, error)
	// Survey lists all posts, the worst first.
	Survey() ([]EdgePostStatus, error)
	// ListLacking lists the posts that have not confirmed that a record is off the list.
	ListLacking(record string) ([]EdgePostStatus, error)
	// ListLackingPartners lists the partners that have not confirmed that a record is off the list, or any record for "".
	ListLackingPartners(record string) ([]PartnerToCall, error)
	// ListHolding lists the posts in service by name.
	ListHolding(record string) ([]PostHolder, error)
}

// EdgePostStatus is an edge post and where the feed to it stands.
type EdgePostStatus struct {
	watchlist.EdgePost
	// Records are shown to it, Size counts the steps of the feed. Asked is its last contact, zero for never; it had then
	// verified the first Verified steps.
	Records, Size, Verified uint64
	Asked                   time.Time
	// ClockInDoubt is what the post then said of its own clock.
	ClockInDoubt bool
	// Unconfirmed and InQuarantine are as in the contract.
	Unconfirmed, InQuarantine bool
	// Outdated tells that the post is not served, because it runs a version older than 1.5.0.
	Outdated bool
	// LacksSince is the time of a withdrawal that the post has not confirmed, in Unix milliseconds, or 0.
	LacksSince int64
	// Health is the contract's condition. Problems, Deciders and CutOff are as in the contract.
	Health   PostHealth
	Problems []PostProblem
	Deciders int
	CutOff   bool
	// Unheard tells that no recent contact is known.
	Unheard bool
	// HomeAddresses and MissingAddresses are as in the contract.
	HomeAddresses    string
	MissingAddresses []string
}

// HomeStatus is the cluster that an edge post follows.
type HomeStatus struct {
	Post      string
	Addresses []string
	// Linked is true if the home answered the last request.
	Linked, Removed bool
	// Outdated is true while the home runs a version older than 1.5.0.
	Outdated bool
	// Unconfirmed is true while a restored home withholds new records.
	Unconfirmed bool
	// Supervisors counts the accounts that may decide here.
	Supervisors int
	// PhotosHeld and PhotosMissing count the listed photos of which the post has, and still lacks, a small copy.
	PhotosHeld, PhotosMissing int
}

// Losses lists the records that were backfilled after a loss.
type Losses interface {
	// Returned returns at most limit records that nobody has changed since, after the given id, and the id to go on after, "" at the
	// end.
	Returned(after string, limit int) (list []ReturnedRecord, next string, err error)
	// RestoredAt returns when the cluster last went back to an earlier state, in Unix milliseconds, or 0.
	RestoredAt() (int64, error)
	// ListRecoveryTasks returns what people must still do.
	ListRecoveryTasks() ([]watchlist.Task, error)
	// AdviseOnRestore returns what the reader of a lead on an entry or a reported document must know of a restore, or the zero value.
	AdviseOnRestore(watchlist.EntryID) (watchlist.Advice, error)
	// ListDifferences returns the most urgent first.
	ListDifferences() ([]Difference, error)
	// Unsettled lists the recipients that have not answered since a loss, or that wait for a decision.
	Unsettled() ([]UnsettledRecipient, error)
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
