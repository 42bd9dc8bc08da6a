package upstream_test

import (
	"crypto/rand"
	"crypto/x509"
	"errors"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

func TestStolenPostIsTold(t *testing.T) {
	post := newLone(t)
	home, h := served(t)
	post.do(command.HomePut{Home: h})
	home.do(command.TheftReport{Machine: "kidira", IsPost: true})
	_, err := upstream.Tell(t.Context(), &h, command.Adjudicate{Findings: []watchlist.Finding{}}, upstream.PullOptions{})
	if !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("the findings of a stolen post: %v", err)
	}
	post.pull()
	for end := time.Now().Add(time.Minute); !h.Stolen || !h.Removed; time.Sleep(5 * time.Millisecond) {
		if h, err = registry.Home.Get(post.reg); err != nil || time.Now().After(end) {
			t.Fatalf("removed %v, stolen %v, %v", h.Removed, h.Stolen, err)
		}
	}
}

func drawKeys(t *testing.T, c watchlist.Country) (watchlist.Border, watchlist.PartnerCard) {
	b, err := feedserve.NewEdgeBorder(c, time.Now())
	must(t, err)
	b.Name = "DPAF"
	card, err := feedserve.Card(c, b)
	must(t, err)
	return b, card
}

func TestOnlyOfflineKeysAnnounce(t *testing.T) {
	secret, public, err := note.GenerateKey(rand.Reader, "MLI/country")
	must(t, err)
	otherSecret, otherPublic, err := note.GenerateKey(rand.Reader, "MLI/country")
	must(t, err)
	_, earlier := drawKeys(t, "MLI")
	_, pinned := drawKeys(t, "MLI")
	pinned.CountryKeys = []string{public}
	sen := newLone(t)
	if _, err := registry.Border.Get(sen.reg); err != nil {
		own, _ := drawKeys(t, "SEN")
		sen.do(command.BorderPut{Border: own})
	}
	keys, err := feedserve.NewKeys("SEN/partner/MLI/0123456789abcdef", 1, 1, pinned.Recipient)
	must(t, err)
	sen.do(command.PartnerPut{Card: pinned, Create: true, Keys: &keys})
	announce := func(old watchlist.PartnerCard) []byte {
		_, next := drawKeys(t, "MLI")
		a, err := received.AnnounceKeys(old, next, nil)
		must(t, err)
		return a
	}
	prepare := func(secret, public string, serial uint64, signed, attached []byte) *command.PartnerRekey {
		online, err := feedserve.NewSignerFor("MLI", watchlist.Border{Announcement: signed})
		must(t, err)
		offline, err := note.NewSigner(secret)
		must(t, err)
		certificate, err := feed.Certificate{
			Origin: "MLI", Serial: serial, Country: feed.Country{Threshold: 1, Keys: []string{public}},
			Keys: []feed.FeedKey{{Key: online.Verifier, From: 1, To: 1, Until: 1}},
		}.Sign(offline)
		must(t, err)
		rekey, err := feedserve.PrepareRekey(sen.reg, received.AttachSuccession(certificate, attached))
		must(t, err)
		return rekey
	}
	good, other, stale := announce(pinned), announce(pinned), announce(earlier)
	for name, rekey := range map[string]*command.PartnerRekey{
		"another offline key":       prepare(otherSecret, otherPublic, 5, good, good),
		"swapped keys":              prepare(secret, public, 5, good, other),
		"an ordinary certificate":   prepare(secret, public, 5, nil, good),
		"keys from before the card": prepare(secret, public, 5, stale, stale),
	} {
		if rekey != nil {
			t.Errorf("%s: taken", name)
		}
	}
	sen.do(*prepare(secret, public, 5, good, good))
	if prepare(secret, public, 4, other, other) != nil {
		t.Error("an earlier certificate is taken")
	}
	sen.do(*prepare(secret, public, 6, other, other))
	if prepare(secret, public, 7, good, good) != nil {
		t.Error("retired keys are taken again")
	}
}

func TestOnlyPinnedKeyEndorses(t *testing.T) {
	old, pinned := drawKeys(t, "SEN")
	next, _ := drawKeys(t, "SEN")
	stranger, _ := drawKeys(t, "SEN")
	forger := old
	forger.TLSKey = stranger.TLSKey
	for i, by := range []watchlist.Border{old, stranger, forger} {
		der, err := received.EndorseKeys(by, next)
		must(t, err)
		leaf, err := x509.ParseCertificate(der)
		must(t, err)
		if _, ok := received.FollowKeyChain(pinned.SPKI, leaf); ok != (i == 0) {
			t.Errorf("signer %d: followed %v", i, ok)
		}
	}
}
