package command

import "vigie/watchlist"

// EdgePostPut invites an edge post, or invites it again as long as it has not joined.
// Post has name, feed, key and end of the invitation. Border is what posts know this
// cluster by: the first invitation brings it, and it counts once.
type EdgePostPut struct {
	Post   watchlist.EdgePost `cbor:"1,keyasint"`
	Border *watchlist.Border  `cbor:"2,keyasint,omitempty"`
	// Replace invites the next machine of an existing post. It needs feature level 11.
	Replace bool `cbor:"10,keyasint,omitempty"`
}

// EdgePostJoin uses an invitation and begins the feed to the post. Invited is the hash
// of the invitation's key, SPKI and Recipient are the keys that the post drew.
type EdgePostJoin struct {
	Name      string   `cbor:"1,keyasint"`
	Invited   string   `cbor:"2,keyasint"`
	SPKI      string   `cbor:"3,keyasint"`
	Recipient []byte   `cbor:"4,keyasint"`
	Keys      FeedKeys `cbor:"5,keyasint"`
}

// EdgePostUpdate sets the hosts of an edge post if it has Hosts, which needs feature level 15, and otherwise its phone numbers.
type EdgePostUpdate struct {
	Name  string   `cbor:"1,keyasint"`
	Phone string   `cbor:"2,keyasint"`
	Hosts []string `cbor:"3,keyasint,omitempty"`
	// WantedBy is the post's feed if the post itself asks for Hosts, and "" if an administrator gives them.
	WantedBy string `cbor:"4,keyasint,omitempty"`
}

// EdgePostDrop removes an edge post. It gets nothing more of the feed.
type EdgePostDrop struct {
	Name string `cbor:"1,keyasint"`
}

// HomePut makes this cluster an edge post of another one, before it has any entry; or
// notes other addresses, lists and search rules of the home; or, with Removed, that the home has removed this
// post: then the list is deleted here.
type HomePut struct {
	Home watchlist.Home `cbor:"1,keyasint"`
}
