package feed_test

import (
	"bytes"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

func TestOnlyAReaderOfVersion9GetsTheDescription(t *testing.T) {
	partner := sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}
	policy := &sharing.Policy{Owner: "SEN", Grants: []sharing.Grant{{To: partner, Groups: sharing.All}}}
	salts, err := feed.NewSalts(testFeed, 1, make([]byte, feed.SecretSize))
	if err != nil {
		t.Fatal(err)
	}
	publish := func(version uint8, marks string) ([]byte, *watchlist.Entry) {
		e := person(1)
		e.Marks = marks
		published, _, err := feed.NewPublisher(partner, salts).WithBodies(version).Entry(policy, e, nil, false, 1, testTime)
		if err != nil {
			t.Fatal(err)
		}
		served, err := published.Keep().Item(e, nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := feed.Ratchet{Feed: testFeed}.OpenItem(served)
		if err != nil || !bytes.Equal(got.Hash, published.Hash) {
			t.Fatalf("version %d: what is served is not what was published: %v", version, err)
		}
		return got.Hash, got.Entry
	}
	plain, _ := publish(feed.BodiesV8, "")
	if hash, _ := publish(feed.BodiesV8, "a scar"); !bytes.Equal(hash, plain) {
		t.Error("marks change the leaf of a reader of version 8")
	}
	if hash, _ := publish(feed.BodiesV9, ""); !bytes.Equal(hash, plain) {
		t.Error("version 9 changes the leaf of an entry without marks")
	}
	if _, got := publish(feed.BodiesV9, "a scar"); got.Marks != "a scar" {
		t.Errorf("a reader of version 9 has the marks %q", got.Marks)
	}
}

func TestADetailGoesWithItsGroupAlone(t *testing.T) {
	rows := watchlist.DescriptionDetails
	t.Cleanup(func() { watchlist.DescriptionDetails = rows })
	watchlist.DescriptionDetails = slices.Clone(rows)
	row, e := &watchlist.DescriptionDetails[0], person(1)
	*row.Of(e) = "PLANTED"
	leaf := feed.Leaf{Type: feed.Put, Kind: feed.KindEntry, Record: string(e.ID), Revision: e.Revision, Expires: e.ExpiresAt}
	for group, place := range map[string]int{"core": 0, "identity": 1, "case": 5, "": -1} {
		row.Group = group
		bodies, err := feed.EntryBodies(e)
		if err != nil {
			t.Fatal(err)
		}
		for i, body := range bodies {
			if bytes.Contains(body, []byte("PLANTED")) != (i == place) {
				t.Errorf("a detail of the group %q, in body %d: %v", group, i, i != place)
			}
		}
		if got, err := feed.Entry(leaf, bodies); err != nil || got.IsDescribed() != (place >= 0) {
			t.Errorf("a detail of the group %q is not read back as sent: %v", group, err)
		}
		row.Group = ""
		if _, err := feed.Entry(leaf, bodies); (err != nil) != (place >= 0) {
			t.Errorf("a reader that does not expect a detail in the group %q: %v", group, err)
		}
	}
}
