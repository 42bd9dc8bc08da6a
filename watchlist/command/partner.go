package command

import (
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// BorderPut sets up what this country is to its partners, or changes it. The first one
// has everything but the certificate; a later one has Name and Addresses, and may have
// one more signer, or other country keys as long as there is no certificate. The keys
// are drawn by whoever proposes it.
type BorderPut struct {
	Border watchlist.Border `cbor:"1,keyasint"`
	// KeysLost allows other country keys although there is a certificate. Partners accept them only from a new card.
	KeysLost bool `cbor:"2,keyasint,omitempty"`
}

// BorderCertify puts a certificate of the country's offline keys in force.
type BorderCertify struct {
	Certificate []byte `cbor:"1,keyasint"`
}

// BorderEpoch opens another epoch of all feeds if the present one is IfEpoch: partners
// hold steps that this cluster has lost.
type BorderEpoch struct {
	IfEpoch uint64 `cbor:"1,keyasint"`
	// To is the new epoch's number, 0 for the next one. It needs EpochsLevel.
	To uint64 `cbor:"2,keyasint,omitempty"`
}

// SharingPut puts a sharing policy in force if the one in force is of version
// IfVersion, 0 for none. Apply sets format, version and owner.
type SharingPut struct {
	Policy    sharing.Policy `cbor:"1,keyasint"`
	IfVersion uint64         `cbor:"2,keyasint"`
}

// FeedKeys are the secrets of a feed for its next period, drawn by whoever proposes
// the command. Generation follows that of the keys in force.
type FeedKeys struct {
	// Feed is the feed's id; Epoch that of the feeds.
	Feed       string `cbor:"1,keyasint"`
	Epoch      uint64 `cbor:"2,keyasint"`
	Generation uint32 `cbor:"3,keyasint"`
	// Content is the content key, Wrapped the same encrypted to the recipient, Salts
	// the secret that salts are derived from: feed.SecretSize bytes.
	Content []byte `cbor:"4,keyasint"`
	Wrapped []byte `cbor:"5,keyasint"`
	Salts   []byte `cbor:"6,keyasint"`
}

// PartnerPut pairs with another country and begins a feed to it (Create), or replaces
// its card. Keys are those of the new feed; with a replaced card they are needed, and
// are the next ones of the feed, when the recipient's key changes. QuotaMB 0 leaves the
// partner's quota as it is.
type PartnerPut struct {
	Card   watchlist.PartnerCard `cbor:"1,keyasint"`
	Follow bool                  `cbor:"2,keyasint,omitempty"`
	Create bool                  `cbor:"3,keyasint,omitempty"`
	Keys   *FeedKeys             `cbor:"4,keyasint,omitempty"`
	// QuotaMB is as in watchlist.Partner.
	QuotaMB uint32 `cbor:"5,keyasint,omitempty"`
	// Phone is as in watchlist.Partner. "" leaves it as it is.
	Phone string `cbor:"6,keyasint,omitempty"`
	// Anew deletes the list that was received, because the partner has begun another feed. The feed to the partner goes on.
	Anew bool `cbor:"7,keyasint,omitempty"`
}

// PartnerDrop ends the pairing with a country, and the feed to it.
type PartnerDrop struct {
	Country watchlist.Country `cbor:"1,keyasint"`
	// TakesBack withdraws all records from the feed, which then ends only when the partner has confirmed that.
	TakesBack bool `cbor:"2,keyasint,omitempty"`
}

// FeedRekey replaces the secrets of a feed.
type FeedRekey struct {
	Keys FeedKeys `cbor:"1,keyasint"`
	// MoveAt, if it is the feed's size, moves an edge post to the log of the other posts. Keys are then those of the next epoch.
	// It needs StopsLevel.
	MoveAt uint64 `cbor:"2,keyasint,omitempty"`
}

// FeedTick renews the time of the feeds and goes on with what is unfinished in them:
// records to be looked at again after a change of policy, and feeds to be deleted.
type FeedTick struct {
	// Contacts are the edge posts' latest requests. They travel with the tick, so that an idle home writes nothing more for them.
	// The pointer keeps the type comparable.
	Contacts *[]watchlist.PostContact `cbor:"1,keyasint,omitempty"`
}
