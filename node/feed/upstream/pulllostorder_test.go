package upstream_test

import (
	"slices"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// newRecovered returns a country that shows entry 1 to two partners, and that has just been through a recovery.
func newRecovered(t *testing.T) *loss {
	t.Helper()
	x := &loss{mali: newCountry(t, "MLI"), now: time.Now().UnixMilli()}
	x.mali.border("MLI")
	var policy sharing.Policy
	partners := []watchlist.Country{"GMB", "SEN"}
	for _, c := range partners {
		x.mali.add("MLI", newCountry(t, c).border(c))
		x.mali.do(command.FeedBodies{Feed: string(x.findFeed(c).ID), Version: feed.BodiesV1}) // Such a feed has never carried a contact.
		policy.Grants = append(policy.Grants, sharing.Grant{To: sharing.Recipient{Kind: sharing.Partner, Country: c}, Groups: sharing.All})
	}
	x.mali.do(command.SharingPut{Policy: policy})
	x.put(1, 0, func(e *watchlist.Entry) { e.ReleasableTo = partners })
	x.tick()
	x.mali.do(command.BorderEpoch{IfEpoch: 1})
	x.mali.do(command.FeedsLost{})
	keeper := feedserve.Keeper{Registry: x.mali.reg, Propose: x.mali.Propose}
	for _, c := range partners {
		must(t, keeper.Rekey(t.Context(), "node", *x.findFeed(c)))
	}
	x.tick()
	return x
}

func (x *loss) findFeed(to watchlist.Country) *registry.Feed {
	list, err := registry.Feeds.List(x.mali.reg)
	must(x.mali.t, err)
	return &list[slices.IndexFunc(list, func(f registry.Feed) bool { return f.Country == to })]
}

// TestCopiesMergeInAnyOrder: Gambia has an older, whole copy of entry 2, and Senegal a newer one without the case. Senegal had
// lost entry 1, which Gambia still holds.
func TestCopiesMergeInAnyOrder(t *testing.T) {
	for _, order := range [][]watchlist.Country{{"GMB", "SEN"}, {"SEN", "GMB"}} {
		x := newRecovered(t)
		first := []watchlist.EntryID{feedtest.Person("MLI", 1).ID}
		older := feedtest.Person("MLI", 2)
		older.ReleasableTo, older.UpdatedAt, older.ExpiresAt, older.Contact = nil, x.now, x.now+1e10, "the duty officer"
		newer := older.Clone()
		newer.Revision, newer.Names[0].Full, newer.Facts, newer.Contact, newer.Faces[0].Photo = 2, "Specimen Later", "", "", ""
		answers := map[watchlist.Country]command.TakeBack{
			"GMB": {Entries: []command.ReturnedEntry{{Entry: *older, Groups: sharing.All}}, Held: first},
			"SEN": {Entries: []command.ReturnedEntry{{Entry: *newer, Groups: feedtest.Shown}}, Ended: first},
		}
		for _, c := range order {
			answer := answers[c]
			answer.Feed, answer.Size, answer.Photos, answer.AsOf = string(x.findFeed(c).ID), 99, true, x.now
			x.mali.do(answer)
		}
		photo := command.PhotoBack{Entry: older.ID, Photo: older.Faces[0].Photo}
		x.mali.do(command.PhotosBack{Feed: string(x.findFeed("GMB").ID), Photos: []command.PhotoBack{photo}})
		e, err := x.mali.reg.Entry(older.ID)
		must(t, err)
		if e.Revision != 2 || e.Names[0].Full != "Specimen Later" || e.Facts != older.Facts || e.Contact != older.Contact ||
			e.Faces[0].Photo != photo.Photo || !slices.Equal(e.ReleasableTo, []watchlist.Country{"GMB", "SEN"}) {
			t.Errorf("%v: %+v", order, e)
		}
		if gambia, senegal := x.findFeed("GMB").Unsettled(), x.findFeed("SEN").Unsettled(); gambia != "would_lose" || senegal != "" {
			t.Errorf("%v: Gambia is unsettled by %q, Senegal by %q", order, gambia, senegal)
		}
		must(t, x.mali.reg.Verify(t.Context()))
	}
}

// TestEditAfterLossKeepsPartner: an entry that a person edits before a partner answers keeps the edit, and stays with that partner
// until a person takes it away.
func TestEditAfterLossKeepsPartner(t *testing.T) {
	x := newRecovered(t)
	held := feedtest.Person("MLI", 2)
	held.Revision, held.UpdatedAt = 5, x.now-1
	answer := command.TakeBack{Feed: string(x.findFeed("SEN").ID), Entries: []command.ReturnedEntry{{Entry: *held, Groups: sharing.All}}}
	for revision, want := range []int{1, 0} {
		x.put(2, uint64(revision), func(e *watchlist.Entry) { e.ReleasableTo, e.Facts = nil, "edited" })
		x.mali.do(answer)
		if e, err := x.mali.reg.Entry(held.ID); err != nil || e.Facts != "edited" || len(e.ReleasableTo) != want {
			t.Errorf("after edit %d: %+v %v", revision+1, e, err)
		}
	}
}
