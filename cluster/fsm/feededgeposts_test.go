package fsm_test

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"

	"github.com/google/uuid"
)

const toKidira = feed.ID("SEN/post/kidira/0123456789abcdef")

func invite(name string, ends int64) command.EdgePostPut {
	return command.EdgePostPut{Post: watchlist.EdgePost{Name: name, Feed: fmt.Sprintf("SEN/post/%s/0123456789abcdef", name), SPKI: fmt.Sprintf("%x", seeded(name)), EndsAt: ends}}
}

func joins(p command.EdgePostPut) command.EdgePostJoin {
	return command.EdgePostJoin{
		Name: p.Post.Name, Invited: p.Post.SPKI, SPKI: fmt.Sprintf("%x", seeded("own "+p.Post.Name)), Recipient: []byte("public"),
		Keys: command.FeedKeys{Feed: p.Post.Feed, Epoch: 1, Generation: 1, Content: seeded("content"), Salts: seeded("salts"), Wrapped: seeded("wrapped")},
	}
}

// TestEdgePostSeesTheWholeList: a post is shown every active record whole, whatever the
// sharing policy, releasable_to and caveats say, and what stops being active is taken back.
func TestEdgePostSeesTheWholeList(t *testing.T) {
	o := newOne(t)
	secret, draft := create(0), create(1)
	secret.Entry.ReleasableTo, secret.Entry.Caveats = nil, []string{"a caveat that nobody knows"}
	draft.Entry.Status = watchlist.StatusDraft
	o.want(command.OK, secret)
	o.want(command.OK, draft)

	in := invite("kidira", o.now+1000)
	o.want(command.NotFound, in) // nothing to know the home by
	in.Border = &watchlist.Border{TLSCert: []byte("cert")}
	o.want(command.OK, in)
	o.want(command.Conflict, in) // somebody else's keys
	in.Border = nil
	o.want(command.OK, in) // invited again
	o.want(command.Invalid, invite("a/b", o.now+1000))
	wrong := joins(in)
	wrong.Invited = wrong.SPKI
	o.want(command.NotFound, wrong)
	o.want(command.OK, joins(in))
	o.want(command.NotFound, joins(in)) // works once
	o.want(command.Exists, in)
	for o.do(command.FeedTick{}).More {
	}
	shown := func() (records map[string]sharing.Groups, size uint64) {
		t.Helper()
		v, err := o.reg.View()
		must(t, err)
		defer v.Close()
		feeds, err := registry.Feeds.List(v)
		if err != nil || len(feeds) != 1 || feeds[0].ID != toKidira {
			t.Fatalf("%+v %v", feeds, err)
		}
		records = map[string]sharing.Groups{}
		for k, err := range v.FeedLeaves(&feeds[0], 0) {
			must(t, err)
			if k.Live() {
				records[k.Leaf.Record] = k.Leaf.Groups
			}
		}
		return records, feeds[0].Size
	}
	records, size := shown()
	if len(records) != 1 || records[string(secret.Entry.ID)] != sharing.All {
		t.Errorf("the post is shown %v", records)
	}
	o.want(command.OK, command.SharingPut{Policy: policy(sharing.Identity, "MLI")})
	for o.do(command.FeedTick{}).More {
	}
	if _, after := shown(); after != size {
		t.Error("a sharing policy concerns an own post")
	}
	gone := secret
	gone.Op, gone.IfRevision, gone.Entry.Status, gone.Entry.WithdrawnReason = command.OpWithdraw, 1, watchlist.StatusWithdrawn, "found"
	o.want(command.OK, gone)
	if records, _ := shown(); len(records) != 0 {
		t.Errorf("a withdrawn entry is shown: %v", records)
	}

	o.want(command.OK, command.EdgePostDrop{Name: "kidira"})
	o.want(command.NotFound, command.EdgePostDrop{Name: "kidira"})
	for o.do(command.FeedTick{}).More {
	}
	if feeds, err := registry.Feeds.List(o.reg); err != nil || len(feeds) != 0 {
		t.Errorf("a removed post has a feed: %+v %v", feeds, err)
	}
	again := invite("kidira", o.now+1000)
	again.Post.Feed, again.Post.SPKI = "SEN/post/kidira/fedcba9876543210", fmt.Sprintf("%x", seeded("the next machine"))
	o.want(command.OK, again)
	o.want(command.OK, joins(again))
	// The machine that had the name before is known by its key, so that it can be told.
	posts, err := o.reg.EdgePosts()
	if err != nil || len(posts) != 2 || posts[0].SPKI != joins(in).SPKI || posts[0].RemovedAt == 0 || posts[1].Feed != again.Post.Feed || posts[1].RemovedAt != 0 {
		t.Errorf("a name used again: %+v %v", posts, err)
	}
	if in, err := o.reg.Inspect(t.Context(), nil); err != nil || len(in.Problems) > 0 {
		t.Errorf("%+v %v", in.Problems, err)
	}
	late := invite("podor", o.now+1)
	o.want(command.OK, late)
	o.now += 2
	o.want(command.Expired, joins(late))
}

// TestHomesList: an edge post takes the home's records over as they are, changes none, and
// loses them with its place.
func TestHomesList(t *testing.T) {
	private, public := feedtest.Recipient(t)
	o, home := newOne(t), feedtest.New(t, toKidira, public)
	put := command.HomePut{Home: watchlist.Home{
		Feed: string(toKidira), Post: "kidira", Addresses: []string{"home.example:8445"}, SPKI: "aa", Key: home.Country.Keys[0], TLSCert: []byte{1}, TLSKey: []byte{2}, Recipient: private,
	}}
	o.want(command.OK, put)
	a, gone := feedtest.Person("SEN", 1), feedtest.Person("SEN", 2)
	home.Put(a, sharing.All)
	home.Put(gone, sharing.All)
	b, end := home.Frame(0, home.Size())
	if end != home.Size() {
		t.Fatal("more than a frame")
	}
	parts := []command.ReceivedPart{
		part(feed.PartCertificate, home.Certificate(1), nil), part(feed.PartCheckpoint, home.Checkpoint(), nil), part(feed.PartKey, home.WrappedKey(), nil), part(feed.PartFrame, b, nil),
	}
	other := command.ReceivedParts{Origin: "SEN", Feed: "SEN/post/podor/0123456789abcdef", Parts: parts}
	if r := o.want(command.FeedRefused, other); r.Reason != string(feed.WrongFeed) {
		t.Errorf("another post's feed: %+v", r)
	}
	o.want(command.OK, command.ReceivedParts{Origin: "SEN", Feed: string(toKidira), Parts: parts})
	e, err := o.reg.Entry(a.ID)
	if err != nil || e.Facts != a.Facts || e.CaseReference != a.CaseReference || e.Faces[0].Photo != a.Faces[0].Photo || !bytes.Equal(e.Faces[0].Template, a.Faces[0].Template) {
		t.Fatalf("the copy is another: %+v %v", e, err)
	}

	if _, err := uuid.Parse(e.Faces[0].ID); err != nil {
		t.Errorf("nobody can ask for the face: %v", err)
	}

	change := create(1)
	change.Entry = *e.Clone()
	for _, refused := range []command.Body{change, create(2), command.SharingPut{}, pair(t, "MLI", 1), command.Adjudicate{Findings: []watchlist.Finding{{}}}} {
		o.want(command.AtHome, refused)
	}
	o.want(command.OK, command.UserPut{Create: true, User: user("u1", "officer")})
	o.want(command.OK, command.Adjudicate{Node: "n1", Seq: 7})

	put.Home.Rules = watchlist.SearchRules{TargetFPIR: 0.002}
	o.want(command.OK, put)
	o.want(command.OK, put)
	if list, err := registry.RuleChanges.List(o.reg); err != nil || len(list) != 1 || watchlist.RulesInForce(list) != put.Home.Rules {
		t.Errorf("search rules: %+v %v", list, err)
	}
	put.Home.FaceSearch = watchlist.FaceSearch{Off: true, By: "node", Reason: "at home"}
	at := o.now
	o.want(command.OK, put)
	o.want(command.OK, put)
	if h, err := registry.Home.Get(o.reg); err != nil || !h.FaceSearch.Off || h.FaceSearch.At != at {
		t.Errorf("face search at home: %+v %v", h.FaceSearch, err)
	}
	o.want(command.AtHome, command.RulesPropose{Rules: watchlist.ShippedRules(), Reason: "too few alerts here"})

	// What the home shows no more may be erased there: log and snapshots are to lose it here.
	size := home.Size()
	home.Withdraw(feed.KindEntry, string(gone.ID), 2)
	b, _ = home.Frame(size, home.Size())
	o.want(command.OK, command.ReceivedParts{Origin: "SEN", Feed: string(toKidira), Parts: []command.ReceivedPart{
		part(feed.PartCheckpoint, home.Checkpoint(), home.Proof(size, home.Size())), part(feed.PartFrame, b, nil),
	}})
	if list, _, err := o.reg.Erasures("", 10); err != nil || len(list) != 1 || list[0].Record != string(gone.ID) || list[0].Index == 0 {
		t.Errorf("noted as erased: %+v %v", list, err)
	}

	put.Home.Removed = true
	o.want(command.OK, put)
	if _, err := o.reg.Entry(a.ID); !errors.Is(err, watchlist.ErrNotFound) || len(o.index.revisions) != 0 {
		t.Errorf("a removed post has the list: %v", err)
	}
	o.want(command.NotFound, command.ReceivedParts{Origin: "SEN", Feed: string(toKidira), Parts: parts})
	o.want(command.AtHome, create(2))
}

// TestPartnersRecordsReachEdgePosts: what a partner shows this country, its posts have too,
// as it is now: also after the partner shows less of the same revision, counts revisions
// anew, or ends.
func TestPartnersRecordsReachEdgePosts(t *testing.T) {
	p := newPartnered(t)
	in := invite("kidira", p.now+1000)
	in.Border = &watchlist.Border{TLSCert: []byte("cert")}
	p.want(command.OK, in)
	p.want(command.OK, joins(in))
	for p.do(command.FeedTick{}).More {
	}
	// told gives the last leaf about a record, and whether the post may see it.
	told := func(id string) (revision, at uint64, live bool) {
		t.Helper()
		v, err := p.reg.View()
		must(t, err)
		defer v.Close()
		feeds, err := registry.Feeds.List(v)
		if err != nil || len(feeds) != 1 {
			t.Fatalf("%+v %v", feeds, err)
		}
		at, known, err := v.FeedRecord(&feeds[0], id)
		if err != nil || !known {
			return 0, 0, false
		}
		k, err := v.FeedLeaf(&feeds[0], at)
		must(t, err)
		return k.Leaf.Revision, at, k.Live()
	}
	a, doc := feedtest.Person("MLI", 1), feedtest.Stolen("MLI", 1)
	p.mali.Put(a, feedtest.Shown)
	p.mali.Report(doc)
	p.want(command.OK, p.parts(p.news()...))
	_, first, live := told(string(a.ID))
	if _, _, reported := told(string(doc.ID)); !live || !reported {
		t.Fatal("a partner's records don't reach the post")
	}
	p.mali.Put(a, sharing.Core|sharing.Identity)
	p.want(command.OK, p.parts(p.news()...))
	if _, at, live := told(string(a.ID)); !live || at == first {
		t.Error("the post has what the partner shows no more")
	}
	p.mali.Withdraw(feed.KindEntry, string(a.ID), 2)
	p.want(command.OK, p.parts(p.news()...))
	if _, _, live := told(string(a.ID)); live {
		t.Error("a partner's withdrawal does not reach the post")
	}
	p.want(command.OK, command.PartnerDrop{Country: "MLI"})
	if _, _, live := told(string(doc.ID)); live {
		t.Error("the records of a partner that was removed stay at the post")
	}
}
