package feed

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"fmt"
	"strings"

	"vigie/watchlist"
)

// maxCard is the most bytes of a card.
const maxCard = 16 << 10

// cardHead is the first line of a card.
const cardHead = "vigie-partner-card/1"

// FormatCard gives the text of a card: a line for each field, as in a certificate.
func FormatCard(c watchlist.PartnerCard) (string, error) {
	if err := CheckCard(c); err != nil {
		return "", err
	}
	return cardText(c), nil
}

func cardText(c watchlist.PartnerCard) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\ncountry %s\nname %s\nthreshold %d\n", cardHead, c.Country, c.Name, c.Threshold)
	for _, k := range c.CountryKeys {
		fmt.Fprintf(&b, "key %s\n", k)
	}
	fmt.Fprintf(&b, "tls %s\nrecipient %s\n", c.SPKI, base64.StdEncoding.EncodeToString(c.Recipient))
	for _, a := range c.Addresses {
		fmt.Fprintf(&b, "address %s\n", a)
	}
	return b.String()
}

// CheckCard checks a card and every key on it.
func CheckCard(c watchlist.PartnerCard) error {
	if v := c.Validate(); len(v) > 0 {
		return v
	}
	if err := (Country{Threshold: c.Threshold, Keys: c.CountryKeys}).check(); err != nil {
		return watchlist.ValidationError{{Pointer: "/country_keys", Code: "malformed", Detail: "not the keys of a country, or one of them twice"}}
	}
	kem, _, _ := suite()
	if _, err := kem.NewPublicKey(c.Recipient); err != nil {
		return watchlist.ValidationError{{Pointer: "/recipient", Code: "malformed", Detail: "not a key to encrypt to"}}
	}
	return nil
}

// ParseCard reads the text of FormatCard and nothing else. Line ends of Windows and
// blank lines at the end, which mail adds, do no harm.
func ParseCard(text string) (watchlist.PartnerCard, error) {
	var c watchlist.PartnerCard
	if len(text) > maxCard {
		return c, reject(Malformed, "card too long")
	}
	text = strings.TrimRight(strings.ReplaceAll(text, "\r\n", "\n"), "\n \t") + "\n"
	l := &lines{rest: text}
	if l.next() != cardHead {
		return c, reject(Malformed, "not a partner's card")
	}
	c.Country, c.Name = watchlist.Country(l.field("country")), l.field("name")
	threshold := l.number(l.field("threshold"))
	for strings.HasPrefix(l.rest, "key ") && len(c.CountryKeys) < maxCountryKeys {
		c.CountryKeys = append(c.CountryKeys, l.field("key"))
	}
	c.SPKI = l.field("tls")
	var err error
	if c.Recipient, err = base64.StdEncoding.Strict().DecodeString(l.field("recipient")); err != nil {
		l.bad = true
	}
	for strings.HasPrefix(l.rest, "address ") {
		c.Addresses = append(c.Addresses, l.field("address"))
	}
	if l.bad || l.rest != "" || threshold > maxCountryKeys {
		return c, reject(Malformed, "card")
	}
	c.Threshold = int(threshold)
	if err := CheckCard(c); err != nil {
		return c, err
	}
	if cardText(c) != text {
		return c, reject(Malformed, "card")
	}
	return c, nil
}

// Fingerprint is what two people read to each other to make sure that a card arrived
// unchanged: the first 100 bits of the SHA-256 of its text, as five groups of four
// letters and digits (RFC 4648 base 32).
func Fingerprint(c watchlist.PartnerCard) string {
	return spoken(cardText(c))
}

// History is what two people read to each other to find out whether the origin of a feed
// and its recipient have the same leaves: formed as Fingerprint, of the feed, the epoch,
// and the size and root of the tree. It tells nothing of what is in them.
func History(id ID, epoch, size uint64, root []byte) string {
	return spoken(fmt.Sprintf("vigie-feed-history/1\n%s\n%d\n%d\n%x\n", id, epoch, size, root))
}

func spoken(text string) string {
	sum := sha256.Sum256([]byte(text))
	s := base32.StdEncoding.EncodeToString(sum[:])[:20]
	return strings.Join([]string{s[:4], s[4:8], s[8:12], s[12:16], s[16:20]}, "-")
}
