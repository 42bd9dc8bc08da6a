package upstream_test

import (
	"errors"
	"log/slog"
	"net"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// served is a home that answers edge posts, and the place of one of them.
func served(t *testing.T) (home *lone, place watchlist.Home) {
	t.Helper()
	home = newLone(t)
	server, err := feedserve.New(feedserve.Config{Registry: home.reg, Wait: home.fsm.WaitApplied, Propose: home.Propose, File: home.photos.piece, Logger: slog.New(slog.DiscardHandler)})
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() { must(t, server.Close()); must(t, <-done) })

	now := time.UnixMilli(max(home.now, time.Now().UnixMilli()))
	border, err := feedserve.NewEdgeBorder("SEN", now)
	must(t, err)
	inv, invited, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "DPAF"}, border, "kidira",
		[]string{l.Addr().String()}, pki.NewCode(), now)
	must(t, err)
	home.do(command.EdgePostPut{Post: invited, Border: &border})
	place, err = upstream.Join(t.Context(), inv, upstream.PullOptions{})
	must(t, err)
	home.do(command.FeedBodies{Feed: place.Feed, Version: feed.BodiesV8, IsNew: true})
	return home, place
}

// TestHomesSwitch: face search that somebody at a post has switched off stays off, whatever
// the home does with its own switch, and the home's holds at the post beside it.
func TestHomesSwitch(t *testing.T) {
	post := newLone(t)
	home, h := served(t)
	for home.do(command.FeedTick{}).More {
	}
	post.do(command.HomePut{Home: h})
	post.pull()
	home.do(command.FaceSearchPut{Off: true, Reason: "faulty cameras"})
	own := command.FaceSearchPut{Off: true, Reason: "no lamp at this post"}
	switched := func(off bool) {
		t.Helper()
		for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
			h, err := registry.Home.Get(post.reg)
			must(t, err)
			if h.FaceSearch.Off == off && (!off || h.FaceSearch.Reason == "faulty cameras") {
				return
			}
			if time.Now().After(end) {
				t.Fatalf("the home's switch: %+v", h.FaceSearch)
			}
		}
	}
	switched(true)
	post.do(own)
	home.do(command.FaceSearchPut{Reason: "mended"})
	switched(false)
	if f, err := post.reg.FaceSearch(); err != nil || !f.Off || f.Reason != own.Reason {
		t.Errorf("the post's own switch: %+v %v", f, err)
	}
}

// TestRemovedPostTells: what people decided at a post before it was removed reaches its home,
// for a while, but opens no record.
func TestRemovedPostTells(t *testing.T) {
	home, h := served(t)
	home.do(command.EdgePostDrop{Name: "kidira"})
	findings := command.Adjudicate{Node: "n1", Seq: 1, Findings: []watchlist.Finding{{
		Encounter: watchlist.Encounter{Query: "q1", Entry: feedtest.Person("SEN", 1).ID, Revision: 1, Band: watchlist.BandStrong, Node: "n1", Post: "Kidira", By: "o1", At: 1},
		Step:      &watchlist.VerdictStep{ID: "s1", Verdict: watchlist.VerdictConfirmed, Grounds: []watchlist.Ground{watchlist.GroundFace}, By: "o1", Role: watchlist.RoleOfficer, At: 1, Kept: true},
	}}}
	r, err := upstream.Tell(t.Context(), &h, findings, upstream.PullOptions{})
	must(t, err)
	list, err := home.reg.Adjudications(watchlist.AdjudicationQuery{Limit: 9})
	if err != nil || r.Code != command.OK || len(list) != 0 || r.Items[0].Code != command.Expired {
		t.Errorf("%+v, then %+v %v", r, list, err)
	}
	home.mu.Lock()
	home.index++
	must(t, home.reg.Update(home.index, 1, func(tx *registry.Tx) error {
		posts, err := tx.EdgePosts()
		posts[0].RemovedAt = 1
		return errors.Join(err, tx.PutEdgePost(posts[0]))
	}))
	home.mu.Unlock()
	if _, err := upstream.Tell(t.Context(), &h, findings, upstream.PullOptions{}); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("years later: %v", err)
	}
}

// TestOlderListOfPartner: a post says how old a partner's list is at its home, also when the home
// was restored and has an older one than before.
func TestOlderListOfPartner(t *testing.T) {
	post := newLone(t)
	home, h := served(t)
	for home.do(command.FeedTick{}).More {
	}
	post.do(command.HomePut{Home: h})
	post.pull()
	now := time.Now().UnixMilli()
	for n, verified := range []int64{now, now - 7*24*3600*1000} {
		home.mu.Lock()
		home.index++
		must(t, home.reg.Update(home.index, 1, func(tx *registry.Tx) error {
			return tx.PutReceived(registry.Received{Origin: "MLI", VerifiedAt: verified})
		}))
		home.mu.Unlock()
		e := feedtest.Person("SEN", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now, now+1e9, now+1e10
		home.do(command.EntryPut{Op: command.OpReplace, Entry: *e}) // the post hears of it at once
		for end := time.Now().Add(30 * time.Second); ; time.Sleep(5 * time.Millisecond) {
			h, err := registry.Home.Get(post.reg)
			must(t, err)
			if len(h.Lists) == 1 && h.Lists[0].VerifiedAt == verified {
				break
			}
			if time.Now().After(end) {
				t.Fatalf("the list of %d is said to be %+v", verified, h.Lists)
			}
		}
	}
}
