package command

import "vigie/watchlist"

// BorderReplace replaces the keys by which others know this cluster. Those for Partners wait for the next certificate, and those
// for Posts hold at once. Either may be nil. IfPartners and IfPosts are the TLS certificates that they follow.
type BorderReplace struct {
	Partners   *watchlist.Border `cbor:"1,keyasint,omitempty"`
	IfPartners []byte            `cbor:"2,keyasint,omitempty"`
	Posts      *watchlist.Border `cbor:"3,keyasint,omitempty"`
	IfPosts    []byte            `cbor:"4,keyasint,omitempty"`
}

// BorderTaken notes that a partner, or else an edge post, knows this cluster by the keys of a TLS certificate.
type BorderTaken struct {
	Partner watchlist.Country `cbor:"1,keyasint,omitempty"`
	Post    string            `cbor:"2,keyasint,omitempty"`
	TLSCert []byte            `cbor:"3,keyasint"`
}

// PartnerRekey takes the keys that a partner's certificate announces. Keys are the next ones of the feed to it.
type PartnerRekey struct {
	Certificate []byte   `cbor:"1,keyasint"`
	Keys        FeedKeys `cbor:"2,keyasint"`
}

// RetiredKeyUse notes that somebody at an address showed a key that a partner has replaced.
type RetiredKeyUse struct {
	Partner watchlist.Country `cbor:"1,keyasint"`
	Address string            `cbor:"2,keyasint"`
}

// HomeRekey has an edge post know its home by other keys, named as in watchlist.Home, if it still knows it by IfSPKI.
type HomeRekey struct {
	IfSPKI string `cbor:"1,keyasint"`
	SPKI   string `cbor:"2,keyasint"`
	Key    string `cbor:"3,keyasint"`
}

// EdgePostLate counts findings that the post of a feed sent after its removal.
type EdgePostLate struct {
	Feed     string `cbor:"1,keyasint"`
	Findings uint32 `cbor:"2,keyasint"`
}
