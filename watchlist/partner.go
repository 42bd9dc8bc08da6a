package watchlist

import (
	"cmp"
	"fmt"
	"net"
	"strconv"
	"strings"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/frozen"
)

// The limits of a card.
const (
	maxCountryKeys = 8
	maxAddresses   = 8
	maxRecipient   = 4 << 10
)

var spkiRE = lazyregexp.New(`^[0-9a-f]{64}$`)

// PartnerCard is what a country tells another at pairing. Nothing in it is secret; a
// card that was changed on the way shows in its fingerprint.
type PartnerCard struct {
	Country Country `cbor:"1,keyasint"`
	// Name is the service in full, such as "Police nationale, DPAF".
	Name string `cbor:"2,keyasint"`
	// CountryKeys are the offline keys of the country, as note verifier keys, of
	// which Threshold sign together.
	CountryKeys []string `cbor:"3,keyasint"`
	Threshold   int      `cbor:"4,keyasint"`
	// SPKI is the lower-case hexadecimal SHA-256 of the public key that the country's
	// nodes prove to hold in TLS, as a server and as a client.
	SPKI string `cbor:"5,keyasint"`
	// Recipient is the HPKE public key that content keys are encrypted to.
	Recipient []byte `cbor:"6,keyasint"`
	// Addresses are host:port of the nodes that serve feeds; none for a courier.
	Addresses []string `cbor:"7,keyasint,omitempty"`
}

// Validate checks the form of a card; the keys themselves are for watchlist/feed.
func (c *PartnerCard) Validate() ValidationError {
	var v ValidationError
	add := func(bad bool, pointer, detail string) {
		if bad {
			v = append(v, FieldError{Pointer: pointer, Code: "malformed", Detail: detail})
		}
	}
	add(!c.Country.Valid(), "/country", "a country is an ISO 3166-1 alpha-3 code")
	add(!ValidCardName(c.Name), "/name", "one line of 1 to 200 characters")
	add(len(c.CountryKeys) == 0 || len(c.CountryKeys) > maxCountryKeys, "/country_keys", "1 to 8 keys")
	add(c.Threshold < 1 || c.Threshold > len(c.CountryKeys), "/threshold", "from 1 to the number of country keys")
	add(!spkiRE.MatchString(c.SPKI), "/spki", "64 small hexadecimal digits")
	add(len(c.Recipient) == 0 || len(c.Recipient) > maxRecipient, "/recipient", "a public key")
	add(!ValidAddresses(c.Addresses), "/addresses", "at most 8 addresses of the form HOST:PORT")
	return v
}

// ValidCardName reports whether s may stand on a card.
func ValidCardName(s string) bool {
	return frozen.TrimSpace(s) != "" && utf8.ValidString(s) && utf8.RuneCountInString(s) <= MaxShort &&
		!strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r == 0x7f })
}

// ValidAddresses reports whether every address is host:port and they are few.
func ValidAddresses(list []string) bool {
	for _, a := range list {
		host, port, err := net.SplitHostPort(a)
		if err != nil || host == "" || port == "" || len(a) > MaxShort || strings.ContainsAny(a, " \t\r\n") {
			return false
		}
	}
	return len(list) <= maxAddresses
}

// Partner is another country that this one has paired with. The record is about both
// directions: what is published to it, and what is followed of it.
type Partner struct {
	Card PartnerCard `cbor:"1,keyasint"`
	// Follow tells that this cluster dials the partner for its feed.
	Follow bool `cbor:"2,keyasint,omitempty"`
	// AddedBy is who paired, AddedAt and UpdatedAt are stamped times.
	AddedBy   string `cbor:"3,keyasint"`
	AddedAt   int64  `cbor:"4,keyasint"`
	UpdatedAt int64  `cbor:"5,keyasint"`
	// QuotaMB bounds what the partner's records take here, 0 for DefaultQuotaMB.
	QuotaMB uint32 `cbor:"6,keyasint,omitempty"`
	// Keys is what became of the partner's own keys. LacksKeys tells that it has not yet shown that it took this country's new ones.
	Keys      KeyHistory `cbor:"7,keyasint,omitzero"`
	LacksKeys bool       `cbor:"8,keyasint,omitempty"`
	// Phone has the numbers to call when the partner lacks a withdrawal.
	Phone string `cbor:"9,keyasint,omitempty"`
}

// KeyHistory is what a cluster remembers of a partner that has replaced the keys on its card.
type KeyHistory struct {
	// Serial is that of the certificate that announced the present keys, and Digest is how it names them. Both are zero if the
	// keys came on a card alone.
	Serial uint64 `cbor:"1,keyasint,omitempty"`
	Digest string `cbor:"2,keyasint,omitempty"`
	// Retired are the hashes of the TLS keys that are refused for good.
	Retired []string `cbor:"3,keyasint,omitempty"`
	// UsedAt is when one of those was last shown, in Unix milliseconds, and UsedFrom is the address.
	UsedAt   int64  `cbor:"4,keyasint,omitempty"`
	UsedFrom string `cbor:"5,keyasint,omitempty"`
}

// DefaultQuotaMB is the most that the records of one partner take, in MiB of bodies,
// unless an administrator says otherwise; MaxQuotaMB is the most that can be said. The
// indexes of every node hold about as much again in memory.
const (
	DefaultQuotaMB = 256
	MaxQuotaMB     = 4096
)

// Quota is the most bytes that the bodies of the partner's records take.
func (p *Partner) Quota() uint64 { return uint64(cmp.Or(p.QuotaMB, DefaultQuotaMB)) << 20 }

// FeedSigner is an online key that signs checkpoints, as the pair of golang.org/x/mod's
// note keys. Secret is as it says.
type FeedSigner struct {
	Verifier string `cbor:"1,keyasint"`
	Secret   string `cbor:"2,keyasint"`
}

// Border is what this country is to its partners: the same on every node.
type Border struct {
	// Name and Addresses stand on the country's card.
	Name      string   `cbor:"1,keyasint"`
	Addresses []string `cbor:"2,keyasint,omitempty"`
	// CountryKeys and Threshold are the offline keys in force: those of Certificate, or
	// before the first one those that it is to name.
	CountryKeys []string `cbor:"3,keyasint"`
	Threshold   int      `cbor:"4,keyasint"`
	// TLSCert is a self-signed certificate, TLSKey its key, PKCS #8: both DER.
	TLSCert []byte `cbor:"5,keyasint"`
	TLSKey  []byte `cbor:"6,keyasint"`
	// Recipient is the HPKE private key that partners' content keys open with,
	// RecipientPublic its public part.
	Recipient       []byte `cbor:"7,keyasint"`
	RecipientPublic []byte `cbor:"8,keyasint"`
	// Signers are the online keys, newest last.
	Signers []FeedSigner `cbor:"9,keyasint"`
	// Epoch is that of all feeds; it rises when a backup is restored.
	Epoch uint64 `cbor:"10,keyasint"`
	// Certificate is the signed note in force, Serial its number; 0 before the first.
	Certificate []byte `cbor:"11,keyasint,omitempty"`
	Serial      uint64 `cbor:"12,keyasint,omitempty"`
	// Next holds the keys that replace these once the offline keys have signed for them.
	Next *Border `cbor:"13,keyasint,omitempty"`
	// Announcement tells partners of these keys, if they replaced others. FormerRecipient opens what partners wrote before they knew.
	Announcement    []byte `cbor:"14,keyasint,omitempty"`
	FormerRecipient []byte `cbor:"15,keyasint,omitempty"`
}

// A card says at the end of its name which version of a feed's bodies the country reads. Older releases refuse a card with another line.
var cardVersionRE = lazyregexp.New(`^(.+) \[format ([1-9][0-9]?)\]$`)

// SplitCardName returns the service in the name on a card, and the version that it reads, or 0 if the name states none.
func SplitCardName(name string) (service string, bodies uint8) {
	parts := cardVersionRE.FindStringSubmatch(name)
	if parts == nil {
		return name, 0
	}
	version, _ := strconv.ParseUint(parts[2], 10, 8) // It has two digits at most.
	return parts[1], uint8(version)
}

// JoinCardName is the reverse of SplitCardName. A name that is invalid, or has no room for the version, stays without one.
func JoinCardName(service string, bodies uint8) string {
	service, _ = SplitCardName(service)
	name := fmt.Sprintf("%s [format %d]", service, bodies)
	if !ValidCardName(service) || !ValidCardName(name) {
		return service
	}
	return name
}
