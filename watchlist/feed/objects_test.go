package feed_test

import (
	"slices"
	"testing"

	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// TestObjectsNeedGrantAndVersion: whoever lacks either gets the very leaf of an entry without objects.
func TestObjectsNeedGrantAndVersion(t *testing.T) {
	const toPost = feed.ID("SEN/post/kidira/0123456789abcdef")
	post, partner := sharing.Recipient{Kind: sharing.Post, Country: "SEN"}, sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}
	for name, c := range map[string]struct {
		id                feed.ID
		to                sharing.Recipient
		version           uint8
		granted, withheld sharing.Groups
		want              bool
	}{
		"a post":           {toPost, post, feed.BodiesV3, 0, 0, true},
		"an older post":    {toPost, post, feed.BodiesV2, 0, 0, false},
		"a partner":        {testFeed, partner, feed.BodiesV3, sharing.Identity | sharing.Objects, 0, true},
		"an older partner": {testFeed, partner, feed.BodiesV2, sharing.Whole, 0, false},
		"an older grant":   {testFeed, partner, feed.BodiesV3, sharing.All, 0, false},
		"a caveat":         {testFeed, partner, feed.BodiesV3, sharing.Whole, sharing.Objects, false},
	} {
		policy := &sharing.Policy{
			Owner: "SEN", Grants: []sharing.Grant{{To: partner, Groups: c.granted}},
			Caveats: []sharing.CaveatRule{{Caveat: "police use", Withhold: c.withheld}},
		}
		salts, err := feed.NewSalts(c.id, 1, make([]byte, feed.SecretSize))
		must(t, err)
		e, publisher := fullEntry(), feed.NewPublisher(c.to, salts).WithBodies(c.version)
		published, _, _ := publisher.Entry(policy, e, nil, false, 1, testTime)
		served, err := published.Keep().Item(e, nil)
		must(t, err)
		got, err := feed.Ratchet{Feed: c.id}.OpenItem(served)
		if err != nil || !slices.Equal(got.Hash, published.Hash) || slices.Equal(got.Entry.Objects, e.Objects) != c.want {
			t.Fatalf("%s got %+v, %v", name, got.Entry, err)
		}
		e.Objects = nil
		if bare, _, _ := publisher.Entry(policy, e, nil, false, 1, testTime); slices.Equal(bare.Hash, got.Hash) == c.want {
			t.Errorf("%s: the leaf does not depend on the objects as it should", name)
		}
	}
}

// An entry without a person reaches those who get its objects, also in the bodies of 1.5.0, and nobody else learns of its case.
func TestAnObjectWithoutItsOwnerGoesOnlyWhereObjectsGo(t *testing.T) {
	e := fullEntry()
	e.Names, e.Births, e.Documents, e.Faces, e.Caveats = nil, nil, nil, nil, nil
	partner := sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}
	policy := &sharing.Policy{Owner: "SEN", Grants: []sharing.Grant{{To: partner, Groups: sharing.All}}}
	if view := sharing.Decide(policy, partner, e); view.Shared() {
		t.Errorf("a partner without objects gets %v", view.Groups)
	}
	policy.Grants[0].Groups = sharing.Whole
	for id, to := range map[feed.ID]sharing.Recipient{
		testFeed: partner, "SEN/post/kidira/0123456789abcdef": {Kind: sharing.Post, Country: "SEN"},
	} {
		salts, err := feed.NewSalts(id, 1, make([]byte, feed.SecretSize))
		must(t, err)
		published, _, _ := feed.NewPublisher(to, salts).WithBodies(feed.BodiesV8).Entry(policy, e, nil, false, 1, testTime)
		served, err := published.Keep().Item(e, nil)
		must(t, err)
		got, err := feed.Ratchet{Feed: id}.OpenItem(served)
		if err != nil || !slices.Equal(got.Entry.Objects, e.Objects) || !got.Entry.IsOwnerUnknown() {
			t.Errorf("%s got %+v, %v", id, got.Entry, err)
		}
	}
}
