package fsm_test

import (
	"fmt"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// inviteTwoMachines returns a home whose post has joined, and the open invitation of that post's next machine.
func inviteTwoMachines(t *testing.T) (one, command.EdgePostPut) {
	o := newOne(t)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	first, next := invite("kidira", o.now+1000), invite("kidira", o.now+1000)
	first.Border, first.Post.Phone = &watchlist.Border{TLSCert: []byte("cert")}, "33 000 00 01"
	next.Replace, next.Post.Feed, next.Post.SPKI = true, "SEN/post/kidira/fedcba9876543210", fmt.Sprintf("%x", seeded("next"))
	o.want(command.NotFound, next)
	o.want(command.OK, first)
	o.want(command.OK, joins(first))
	o.want(command.OK, next)
	return o, next
}

func TestAPostWorksUntilItsSuccessorJoins(t *testing.T) {
	o, next := inviteTwoMachines(t)
	spoilt := joins(next)
	spoilt.Recipient = []byte{}
	o.want(command.Invalid, spoilt)
	if p, err := o.reg.EdgePost("kidira"); err != nil || p.RemovedAt > 0 || p.Feed != string(toKidira) {
		t.Fatalf("before the join: %+v, %v", p, err)
	}
	o.want(command.OK, joins(next))
	o.want(command.NotFound, joins(next))
	posts, err := o.reg.EdgePosts()
	if err != nil || len(posts) != 2 || posts[0].RemovedAt == 0 || posts[1].RemovedAt > 0 || posts[1].Phone != "33 000 00 01" {
		t.Errorf("after the join: %+v, %v", posts, err)
	}
	for o.do(command.FeedTick{}).More {
	}
	if feeds, err := registry.Feeds.List(o.reg); err != nil || len(feeds) != 1 || string(feeds[0].ID) != next.Post.Feed {
		t.Errorf("%d feeds, %v", len(feeds), err)
	}
}

func TestASuccessorsInvitationEnds(t *testing.T) {
	for _, ending := range []command.Body{command.EdgePostDrop{Name: "kidira"}, command.StateRestored{}} {
		o, next := inviteTwoMachines(t)
		o.want(command.OK, ending)
		o.want(command.NotFound, joins(next))
	}
	o, next := inviteTwoMachines(t)
	o.now += 1000
	o.want(command.Expired, joins(next))
}
