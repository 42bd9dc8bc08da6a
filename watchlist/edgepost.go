package watchlist

import "vigie/internal/lazyregexp"

// MaxEdgePosts bounds the edge posts of a cluster: each write is published to every one.
const MaxEdgePosts = 64

var edgePostRE = lazyregexp.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)

// EdgePost is an own post on a poor link, as its home cluster knows it: a cluster by
// itself that follows the home's signed feed in place of its log. Times are stamped,
// Unix milliseconds.
type EdgePost struct {
	// Name is the post's part of Feed, the id of the feed to it.
	Name string `cbor:"1,keyasint"`
	Feed string `cbor:"2,keyasint"`
	// SPKI is the lower-case hexadecimal SHA-256 of the public key that the post proves
	// to hold in TLS: first that of its invitation, then one that it drew itself.
	SPKI string `cbor:"3,keyasint"`
	// Recipient is the HPKE public key that content keys are encrypted to, empty until
	// the post has joined.
	Recipient []byte `cbor:"4,keyasint,omitempty"`
	AddedBy   string `cbor:"5,keyasint"`
	AddedAt   int64  `cbor:"6,keyasint"`
	// EndsAt is when the invitation ends, JoinedAt when it was used, RemovedAt when the
	// post was removed; it is told so when it asks, and erases its list.
	EndsAt    int64 `cbor:"7,keyasint"`
	JoinedAt  int64 `cbor:"8,keyasint,omitempty"`
	RemovedAt int64 `cbor:"9,keyasint,omitempty"`
	// LacksKeys tells that the post has not asked under its home's new keys yet.
	LacksKeys bool `cbor:"10,keyasint,omitempty"`
	// LateFindings counts what the post sent after its removal, which only the audit log holds.
	LateFindings uint32 `cbor:"11,keyasint,omitempty"`
	// Accounts are the post's staff, and its local accounts as it has reported them.
	Accounts []PostAccount `cbor:"12,keyasint,omitempty"`
	// AccountsVersion is the time of the home's last change to Accounts, and AccountsHeard the version that the post has taken over.
	AccountsVersion int64 `cbor:"50,keyasint,omitempty"`
	AccountsHeard   int64 `cbor:"51,keyasint,omitempty"`
	// Phone holds the numbers under which the post's staff are reached.
	Phone string `cbor:"30,keyasint,omitempty"`
	// Contact is the last one that a node of the home has recorded, or the zero value.
	Contact PostContact `cbor:"31,keyasint,omitzero"`
	// Successor is the invitation of a machine that replaces this one when it joins, or nil. Apply sets it.
	Successor *PostSuccessor `cbor:"47,keyasint,omitempty"`
	// Hosts are the host names and addresses under which the home vouches for the post, and WantedHosts those at which it serves its
	// tablets. Both need feature level 15.
	Hosts       []string `cbor:"60,keyasint,omitempty"`
	WantedHosts []string `cbor:"61,keyasint,omitempty"`
	// Stolen tells that nothing more is accepted from the post, which is removed. Apply sets it.
	Stolen bool `cbor:"20,keyasint,omitempty"`
}

// PostSuccessor is the invitation of a post's next machine. Its fields are as in EdgePost.
type PostSuccessor struct {
	Feed    string `cbor:"1,keyasint"`
	SPKI    string `cbor:"2,keyasint"`
	AddedBy string `cbor:"3,keyasint"`
	AddedAt int64  `cbor:"4,keyasint"`
	EndsAt  int64  `cbor:"5,keyasint"`
}

// Next returns the record of a post's invited Successor, which must not be nil.
func (p *EdgePost) Next() EdgePost {
	n := p.Successor
	return EdgePost{Name: p.Name, Phone: p.Phone, Feed: n.Feed, SPKI: n.SPKI, AddedBy: n.AddedBy, AddedAt: n.AddedAt, EndsAt: n.EndsAt}
}

// ValidPostName reports whether an edge post may be called so: 1 to 64 letters, digits,
// dots, dashes and underscores.
func ValidPostName(s string) bool { return edgePostRE.MatchString(s) }

// Home is the cluster whose list this one follows, where this one is an edge post. Keys
// are secret.
type Home struct {
	// Feed is the id of the feed, Post this post's name in it.
	Feed string `cbor:"1,keyasint"`
	Post string `cbor:"2,keyasint"`
	// Addresses are host:port of the home's nodes, SPKI the hash of the key that they
	// prove to hold, Key the verifier key that certifies the feed's signers.
	Addresses []string `cbor:"3,keyasint"`
	SPKI      string   `cbor:"4,keyasint"`
	Key       string   `cbor:"5,keyasint"`
	// TLSCert and TLSKey (PKCS #8) are what this post shows, both DER; Recipient is the
	// HPKE private key that content keys open with.
	TLSCert   []byte `cbor:"6,keyasint"`
	TLSKey    []byte `cbor:"7,keyasint"`
	Recipient []byte `cbor:"8,keyasint"`
	// Removed tells that the home has removed this post.
	Removed bool `cbor:"9,keyasint,omitempty"`
	// Lists are those of partner countries that the home holds, by country.
	Lists []HomeList `cbor:"10,keyasint,omitempty"`
	// Rules are the search rules in force at home, zero until they are known.
	Rules SearchRules `cbor:"11,keyasint,omitzero"`
	// Between is the encoded sharing policy that holds between the services of the country,
	// empty without such rules.
	Between []byte `cbor:"12,keyasint,omitempty"`
	// FaceSearch is the home's switch for face search, the zero value while it is on. The
	// post has one of its own beside it; either stops face search at the post.
	FaceSearch FaceSearch `cbor:"13,keyasint,omitzero"`
	// Accounts are those of this post's accounts that the home has appointed or disabled.
	Accounts []PostAccount `cbor:"14,keyasint,omitempty"`
	// AccountsVersion and AccountsHeard are as in EdgePost. The version is 0 under a home that keeps no staff.
	AccountsVersion int64 `cbor:"50,keyasint,omitempty"`
	AccountsHeard   int64 `cbor:"51,keyasint,omitempty"`
	// UnconfirmedAt is since when the home, which was restored, withholds new records from this post, or 0. It is in Unix milliseconds.
	UnconfirmedAt int64 `cbor:"15,keyasint,omitempty"`
	// TwoFactors lists the roles that need two factors at home. It needs feature level 11.
	TwoFactors []Role `cbor:"30,keyasint,omitempty"`
	// Settings are those of the home that concern a post, by key. They need feature level 15 at both.
	Settings map[string]Setting `cbor:"31,keyasint,omitempty"`
	// Vouchers are the certificates, in DER, by which the home vouches for this post's authority. They need feature level 15.
	Vouchers [][]byte `cbor:"70,keyasint,omitempty"`
	// Stolen tells that the home has reported this post as stolen.
	Stolen bool `cbor:"20,keyasint,omitempty"`
}

// HomeList says how new the list of a partner country is at an edge post's home, as
// PartnerList does.
type HomeList struct {
	Origin     Country `cbor:"1,keyasint"`
	VerifiedAt int64   `cbor:"2,keyasint,omitempty"`
	Due        int64   `cbor:"3,keyasint,omitempty"`
	Quarantine string  `cbor:"4,keyasint,omitempty"`
}
