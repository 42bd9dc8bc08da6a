package backend

import (
	"context"
	"io"

	"vigie/node/feed/region"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Partners describes what is shared with partner countries. Its methods read this node's copy.
type Partners interface {
	Country() (region.CountryStatus, error)
	// Partners lists them by country.
	Partners() ([]region.PartnerStatus, error)
	// Sharing is the policy in force, or an earlier one by its version; without any, the empty policy of this country. It fails with
	// watchlist.ErrNotFound for a version that there was not.
	Sharing(version uint64) (region.SharingDecision, error)
	// WriteFile writes a courier's file. It calls announce before it writes the first byte.
	WriteFile(
		ctx context.Context, c watchlist.Country, o watchlist.CourierOrder, announce func(watchlist.CourierContents), w io.Writer,
	) error
	// Obstacles may read the whole list and ask the partner, for a few seconds. held is zero if nothing was received.
	Obstacles(ctx context.Context, p region.PartnerStatus, held watchlist.PartnerList) ([]region.PartnerObstacle, error)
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
	Disclosures() ([]region.PartnerDisclosure, error)
	// Disclosed returns what its owner has disclosed of a partner's entry, none for others.
	Disclosed(e watchlist.EntryID) ([]region.DisclosedPart, error)
	// Holders returns the present partners that were shown an entry of ours, also one that was erased.
	Holders(e watchlist.EntryID) ([]region.EntryHolder, error)
}

// EdgePosts lists and invites the posts that follow this cluster's signed feed. Its methods read this node's copy.
type EdgePosts interface {
	EdgePosts() ([]region.EdgePostStatus, error)
	// Invite returns the command that invites a post, and the secret invitation with which its machine joins.
	Invite(name string, addresses []string) (put command.EdgePostPut, invitation string, err error)
	// MoveHome has this cluster, an edge post, ask its home at other addresses. The error wraps watchlist.ErrNotFound where it is
	// none.
	MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error)
	// ListPostAddresses says where posts can call.
	ListPostAddresses() ([]string, error)
	// Survey lists all posts, the worst first.
	Survey() ([]region.EdgePostStatus, error)
	// ListLacking lists the posts that have not confirmed that a record is off the list.
	ListLacking(record string) ([]region.EdgePostStatus, error)
	// ListLackingPartners lists the partners that have not confirmed that a record is off the list, or any record for "".
	ListLackingPartners(record string) ([]region.PartnerToCall, error)
	// ListHolding lists the posts in service by name.
	ListHolding(record string) ([]region.PostHolder, error)
}

// Losses lists the records that were backfilled after a loss.
type Losses interface {
	// Returned returns at most limit records that nobody has changed since, after the given id, and the id to go on after, "" at the
	// end.
	Returned(after string, limit int) (list []region.ReturnedRecord, next string, err error)
	// RestoredAt returns when the cluster last went back to an earlier state, in Unix milliseconds, or 0.
	RestoredAt() (int64, error)
	// ListRecoveryTasks returns what people must still do.
	ListRecoveryTasks() ([]watchlist.Task, error)
	// AdviseOnRestore returns what the reader of a lead on an entry or a reported document must know of a restore, or the zero value.
	AdviseOnRestore(watchlist.EntryID) (watchlist.Advice, error)
	// ListDifferences returns the most urgent first.
	ListDifferences() ([]upkeep.Difference, error)
	// Unsettled lists the recipients that have not answered since a loss, or that wait for a decision.
	Unsettled() ([]region.UnsettledRecipient, error)
}
