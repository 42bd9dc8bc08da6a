package received

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// maxFormer is how many replacements a partner or a post may miss.
	maxFormer = 32
	// digestMark precedes the digest of an announcement in the name of an online key, which the offline keys sign.
	digestMark = "/card/"
	// linePrefix begins the line that carries an announcement. Earlier releases skip it as the signature of an unknown key.
	linePrefix = "\u2014 vigie-card-keys/1 "
)

// ErrNoNews means that a certificate proves no keys of a partner that are newer than the known ones.
var ErrNoNews = errors.New("the certificate announces no new keys of a partner")

// Announcement names the keys on a country's new card, and the hashes of the TLS keys that they replace.
type Announcement struct {
	SPKI      string   `cbor:"1,keyasint"`
	Recipient []byte   `cbor:"2,keyasint"`
	Former    []string `cbor:"3,keyasint"`
}

// AnnounceKeys encodes the announcement of the card that follows old. earlier is the announcement of old, if it had one.
func AnnounceKeys(old, next watchlist.PartnerCard, earlier []byte) ([]byte, error) {
	var a Announcement
	if len(earlier) > 0 {
		if err := command.Unmarshal(earlier, &a); err != nil {
			return nil, fmt.Errorf("read the announcement of the present keys: %w", err)
		}
	}
	return command.Marshal(Announcement{SPKI: next.SPKI, Recipient: next.Recipient, Former: appendBounded(a.Former, old.SPKI)})
}

func appendBounded[T any](list []T, last T) []T {
	return append(list[max(0, len(list)+1-maxFormer):], last)
}

// DigestKeys returns how the names of online keys end that vouch for an announcement, or "" without one.
func DigestKeys(announcement []byte) string {
	if len(announcement) == 0 {
		return ""
	}
	return fmt.Sprintf("%s%x", digestMark, sha256.Sum256(announcement))
}

// Vouches reports whether every online key of a certificate bears a digest, so that none is from before the replacement.
func Vouches(keys []feed.FeedKey, digest string) bool {
	return !slices.ContainsFunc(keys, func(k feed.FeedKey) bool {
		name, _, _ := strings.Cut(k.Key, "+")
		return !strings.HasSuffix(name, digest)
	})
}

// AttachSuccession adds an announcement, if there is one, to a signed certificate.
func AttachSuccession(certificate, announcement []byte) []byte {
	if len(announcement) == 0 {
		return certificate
	}
	return fmt.Appendf(slices.Clone(certificate), "%s%s\n", linePrefix, base64.StdEncoding.EncodeToString(announcement))
}

// VerifySuccession returns the record of the partner as it is once the announcement in a certificate is taken, or ErrNoNews.
func VerifySuccession(v *registry.View, certificate []byte) (p watchlist.Partner, err error) {
	_, line, _ := bytes.Cut(certificate, []byte("\n"+linePrefix))
	line, _, _ = bytes.Cut(line, []byte("\n"))
	raw, err := base64.StdEncoding.DecodeString(string(line))
	var a Announcement
	if err != nil || command.Unmarshal(raw, &a) != nil || len(a.Former) > maxFormer {
		return p, ErrNoNews
	}
	c, err := feed.ParseRequest(certificate)
	if err != nil || !Vouches(c.Keys, DigestKeys(raw)) {
		return p, ErrNoNews
	}
	if p, err = registry.Partners.Get(v, c.Origin); errors.Is(err, watchlist.ErrNotFound) {
		return p, ErrNoNews
	} else if err != nil {
		return p, err
	}
	// A card has no serial. Only keys that name it are known to be newer.
	isNewer := a.SPKI == p.Card.SPKI || slices.Contains(a.Former, p.Card.SPKI)
	if p.Keys.Serial > 0 {
		isNewer = c.Serial > p.Keys.Serial && a.SPKI != p.Card.SPKI
	}
	if !isNewer || slices.Contains(p.Keys.Retired, a.SPKI) {
		return p, ErrNoNews
	}
	if err := checkSignatures(v, &p.Card, certificate); err != nil {
		return p, err
	}
	for _, spki := range append(a.Former, p.Card.SPKI) {
		if spki != a.SPKI && !slices.Contains(p.Keys.Retired, spki) {
			p.Keys.Retired = append(p.Keys.Retired, spki)
		}
	}
	p.Keys.Serial, p.Keys.Digest = c.Serial, DigestKeys(raw)
	p.Card.SPKI, p.Card.Recipient, p.Card.CountryKeys, p.Card.Threshold = a.SPKI, a.Recipient, c.Country.Keys, c.Country.Threshold
	if feed.CheckCard(p.Card) != nil {
		return p, ErrNoNews
	}
	return p, nil
}

// checkSignatures holds a certificate against the offline keys in force, which may be newer than those on the card.
func checkSignatures(v *registry.View, card *watchlist.PartnerCard, certificate []byte) error {
	kept, err := v.Received(card.Country)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return err
	}
	if kept.Feed == "" {
		_, err = feed.OpenCertificate(certificate, card.Country, feed.Country{Threshold: card.Threshold, Keys: card.CountryKeys})
	} else {
		var r feed.Ratchet
		if r, err = feed.DecodeRatchet(kept.Ratchet); err != nil {
			return err
		}
		_, err = r.AcceptCertificate(certificate)
	}
	if err != nil {
		return ErrNoNews
	}
	return nil
}
