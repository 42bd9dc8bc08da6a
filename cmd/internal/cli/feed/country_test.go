package feed

import (
	"crypto/rand"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/note"

	"vigie/internal/testkit"
	"vigie/watchlist/feed"
)

// TestLeaveOut: a request without one online key revokes that and no other.
func TestLeaveOut(t *testing.T) {
	key := func(name string) string {
		_, public, err := note.GenerateKey(rand.Reader, name)
		must(t, err)
		return public
	}
	old, fresh := key("SEN/feed/old"), key("SEN/feed/new")
	text := feed.Certificate{
		Origin: "SEN", Serial: 2, Country: feed.Country{Threshold: 1, Keys: []string{key("SEN/country/1")}},
		Keys: []feed.FeedKey{{Key: old, From: 1, To: 1, Until: 1e12}, {Key: fresh, From: 1, To: 1, Until: 1e12}},
	}.Text()
	for _, name := range []string{old, "SEN/feed/old"} {
		out, err := removeOnlineKeys(text, []string{name})
		if err != nil || strings.Contains(out, old) || !strings.Contains(out, fresh) || !strings.Contains(out, "serial 2") {
			t.Errorf("%v\n%s", err, out)
		}
	}
	for _, names := range [][]string{{"SEN/feed/other"}, {old, fresh}} {
		if _, err := removeOnlineKeys(text, names); err == nil {
			t.Errorf("%d keys were left out", len(names))
		}
	}
}

// TestNoCategoryIsNotAll: a policy that lists no category is refused, since it would share
// all of them.
func TestNoCategoryIsNotAll(t *testing.T) {
	for text, good := range map[string]bool{
		"grants: [{partner: MLI, groups: [identity]}]":                           true,
		"grants: [{partner: MLI, groups: [identity], categories: [smuggler]}]":   true,
		"grants: [{partner: MLI, groups: [identity], categories: []}]":           false,
		"services: [{service: Gendarmerie, groups: [identity], categories: []}]": false,
	} {
		if _, err := readPolicy([]byte(text)); (err == nil) != good {
			t.Errorf("%s: %v", text, err)
		}
	}
}

var must = testkit.Must
