package feed_test

import (
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/feed"

	"github.com/google/go-cmp/cmp"
)

func testCard(t testing.TB) watchlist.PartnerCard {
	_, public, err := feed.NewRecipientKey()
	must(t, err)
	_, a := testKey(t, "MLI/country/1", "a")
	_, b := testKey(t, "MLI/country/2", "b")
	return watchlist.PartnerCard{
		Country: "MLI", Name: "Direction générale de la police", CountryKeys: []string{a, b}, Threshold: 2,
		SPKI: strings.Repeat("0a", 32), Recipient: public, Addresses: []string{"ml.example:7443", "[2001:db8::1]:7443"},
	}
}

// TestCard: a card survives mail, and nothing on it can change unseen.
func TestCard(t *testing.T) {
	c := testCard(t)
	text, err := feed.FormatCard(c)
	must(t, err)
	for _, form := range []string{text, strings.ReplaceAll(text, "\n", "\r\n"), text + "\n\n"} {
		got, err := feed.ParseCard(form)
		must(t, err)
		if d := cmp.Diff(c, got); d != "" {
			t.Error(d)
		}
	}
	for i := range text {
		changed := text[:i] + string(text[i]^1) + text[i+1:]
		got, err := feed.ParseCard(changed)
		if err == nil && feed.Fingerprint(got) == feed.Fingerprint(c) {
			t.Fatalf("byte %d changed, and the fingerprint is the same", i)
		}
	}
	twice := c
	twice.CountryKeys = []string{c.CountryKeys[0], c.CountryKeys[0]}
	foreign := c
	foreign.Name = "two\nlines"
	for _, bad := range []watchlist.PartnerCard{{}, twice, foreign} {
		if _, err := feed.FormatCard(bad); err == nil {
			t.Errorf("a bad card was written: %+v", bad)
		}
	}
}
