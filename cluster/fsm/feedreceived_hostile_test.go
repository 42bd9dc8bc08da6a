package fsm_test

import (
	"errors"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestReceivedAgain: what a removed partner left in the queue of ends stops no node when
// the country is paired anew and nothing of its feed holds yet.
func TestReceivedAgain(t *testing.T) {
	p := newPartnered(t)
	a := feedtest.Person("MLI", 1)
	a.ReviewBy, a.ExpiresAt = start+5000, start+5000
	p.mali.Put(a, feedtest.Shown)
	p.want(command.OK, p.parts(p.news()...))
	p.want(command.OK, command.PartnerDrop{Country: "MLI"})
	private, _ := feedtest.Recipient(t)
	p.pairWith(p.node, p.mali, private)
	p.want(command.OK, command.ReceivedMark{Origin: "MLI", Reason: "bad_signature"})
	p.now = start + 6000
	p.want(command.NotFound, command.ReceivedMark{Origin: "GMB"})
	p.want(command.OK, command.PartnerDrop{Country: "MLI"})
	if n := len(p.fsm.Received()); n != 0 {
		t.Errorf("%d removed partners are still spoken of", n)
	}
}

// TestReceivedKinds: a record that was an entry and comes back as a reported document
// leaves no entry behind, whether it was withdrawn in between or not.
func TestReceivedKinds(t *testing.T) {
	for _, withdrawn := range []bool{false, true} {
		p := newPartnered(t)
		a, r := feedtest.Person("MLI", 1), feedtest.Stolen("MLI", 1)
		p.mali.Put(a, feedtest.Shown)
		p.want(command.OK, p.parts(p.news()...))
		if withdrawn {
			p.mali.Withdraw(feed.KindEntry, string(a.ID), 2)
		}
		r.ID, r.Revision = watchlist.ReportID(a.ID), 3
		p.mali.Report(r)
		p.want(command.OK, p.parts(p.news()...))
		if _, err := p.reg.Entry(a.ID); !errors.Is(err, watchlist.ErrNotFound) || len(p.index.revisions) != 0 {
			t.Errorf("withdrawn %v: the entry is still here: %v", withdrawn, err)
		}
		if k, _ := p.kept(); k.Entries != 0 || k.Reports != 1 {
			t.Errorf("withdrawn %v: %d entries, %d reports", withdrawn, k.Entries, k.Reports)
		}
	}
}

// TestReceivedLong: a record longer than an own one can be is refused. One of some
// megabytes would fit into no snapshot.
func TestReceivedLong(t *testing.T) {
	p := newPartnered(t)
	for n := range 80 {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	long := feedtest.Person("MLI", 99)
	long.Faces[0].Quality.Flags = []string{strings.Repeat("x", 4300<<10)}
	p.mali.Put(long, feedtest.Shown)
	if r := p.do(p.parts(p.news()...)); r.Code != command.FeedRefused || r.Reason != string(feed.BadRecord) {
		t.Errorf("%s for %q", r.Code, r.Reason)
	}
	p.persist()
}

// TestReceivedRewritten: a record that its owner writes again and again takes one line of
// the queue of ends, and none once it is gone.
func TestReceivedRewritten(t *testing.T) {
	p := newPartnered(t)
	lines := func() (n int) {
		t.Helper()
		v, err := p.reg.View()
		must(t, err)
		defer v.Close()
		for r, err := range v.Records() {
			must(t, err)
			if r.Bucket == "expiry" {
				n++
			}
		}
		return n
	}
	a := feedtest.Person("MLI", 1)
	for n := range 20 {
		a.Revision, a.ExpiresAt = uint64(n+1), feedtest.Time+2e9+int64(n%3)
		p.mali.Put(a, feedtest.Shown)
		if n%4 == 3 {
			p.want(command.OK, p.parts(p.news()...))
		}
	}
	if n := lines(); n != 1 {
		t.Errorf("%d lines for one record", n)
	}
	p.mali.Withdraw(feed.KindEntry, string(a.ID), 21)
	p.want(command.OK, p.parts(p.news()...))
	if n := lines(); n != 0 {
		t.Errorf("%d lines for none", n)
	}
	a.Revision = 22
	p.mali.Put(a, feedtest.Shown)
	p.want(command.OK, p.parts(p.news()...))
	p.want(command.OK, command.PartnerDrop{Country: "MLI"})
	if n := lines(); n != 0 {
		t.Errorf("%d lines after the partner was removed", n)
	}
}
