package feedserve_test

import (
	"bytes"
	"io"
	"net/http"
	"strconv"
	"testing"
	"time"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// TestStricterPolicyAtOnce: from the moment that a stricter policy is in force, nothing
// leaves by the one before, although not a record was looked at again.
func TestStricterPolicyAtOnce(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, sharing.Identity|sharing.Documents, "MLI")
	for n := range 40 {
		w.put(n, 0, nil)
	}
	p := newPartner(t, w, w.pair("MLI"))
	w.finish()
	p.meet(w)
	p.fetchKey()
	w.policy(1, sharing.Identity, "MLI")
	_, size := p.checkpoint(0)
	status, h, _, _ := p.get("frames/0?epoch=1&size=" + strconv.FormatUint(size, 10))
	if status != http.StatusOK || h.Get("Vigie-Size") != strconv.FormatUint(size+1, 10) {
		t.Errorf("%d, and the partner is told of %s leaves after %d", status, h.Get("Vigie-Size"), size)
	}
	p.follow()
	for _, bucket := range []int{feed.Bucket(string(person(1).ID)), feed.Bucket(string(person(2).ID))} {
		if b, _ := p.ok("state/buckets?epoch=1&size=%d&want=%d", size, bucket); len(b) > 0 {
			t.Errorf("bucket %d is served by the policy before", bucket)
		}
	}
	if len(p.held) != 0 || bytes.Contains(p.plain.Bytes(), []byte("PLANTEDDOC")) {
		t.Errorf("%d entries are served by the policy before", len(p.held))
	}
	if _, err := feedserve.Export(w.reg, "MLI", 0, 0, io.Discard); err == nil {
		t.Error("a file was written that lacks what is still held back")
	}
	w.finish()
	p.checkpoint(0)
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != 40 || bytes.Contains(p.plain.Bytes(), []byte("PLANTEDDOC")) {
		t.Errorf("%d entries by the new policy", len(p.held))
	}
}

// TestFirstListIsWhole: nobody gets a part of the first list for the whole, neither over the
// wire nor in a file, and a policy that changes meanwhile holds.
func TestFirstListIsWhole(t *testing.T) {
	defer feedserve.SetWholeWait(feedserve.SetWholeWait(50 * time.Millisecond))
	w := newWorld(t)
	w.setUp()
	w.policy(0, sharing.Identity|sharing.Documents, "MLI")
	const many = 300 // one FeedTick publishes 256
	for n := range many {
		w.put(n, 0, nil)
	}
	p := newPartner(t, w, w.pair("MLI"))
	p.meet(w)
	p.fetchKey()
	for step := range 2 {
		if status, _, b, _ := p.get("checkpoint?from=0"); status != http.StatusServiceUnavailable {
			t.Fatalf("%d in step %d: %s", status, step, b)
		}
		if _, err := feedserve.Export(w.reg, "MLI", 0, 0, io.Discard); err == nil {
			t.Fatalf("a file was written in step %d", step)
		}
		if step == 0 && !w.do(command.FeedTick{}).More {
			t.Fatal("one step published everything")
		}
	}
	w.policy(1, sharing.Identity, "MLI")
	if status, _, _, _ := p.get("checkpoint?from=0"); status != http.StatusServiceUnavailable {
		t.Errorf("%d while the new policy is followed", status)
	}
	w.finish()
	p.checkpoint(0)
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != many || bytes.Contains(p.plain.Bytes(), []byte("PLANTEDDOC")) {
		t.Errorf("%d of %d entries", len(p.held), many)
	}
}

// TestMirrorsAreBounded: what is held for recipients stays within its bound, and each of them
// is served all the same, from where it is.
func TestMirrorsAreBounded(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	countries := []watchlist.Country{"MLI", "GIN", "GMB", "MRT"}
	w.policy(0, sharing.Identity, countries...)
	const some, more = 300, 20
	toAll := func(e *watchlist.Entry) { e.ReleasableTo = countries }
	for n := range some {
		w.put(n, 0, toAll)
	}
	partners := make([]*partner, len(countries))
	for i, c := range countries {
		partners[i] = newPartner(t, w, w.pair(c))
	}
	w.finish()
	bound := 0
	for round := range 3 {
		for _, p := range partners {
			if round == 0 {
				p.meet(w)
				p.fetchKey()
			}
			p.checkpoint(0)
			p.follow()
			p.must(p.r.CheckState(p.live.Root()))
			if len(p.held) != some+round*more {
				t.Errorf("%d entries in round %d", len(p.held), round)
			}
			if bound == 0 { // what one takes, and half of another
				bound = w.server.Memory() * 3 / 2
				defer feedserve.SetMaxMirrors(feedserve.SetMaxMirrors(bound))
			}
			if held := w.server.Memory(); held > bound || held == 0 {
				t.Errorf("%d bytes are held, %d may be", held, bound)
			}
		}
		for n := range more {
			w.put(some+round*more+n, 0, toAll)
		}
	}
}

// TestManyRevocations: more withdrawals than one set names come in several, over the wire
// and in a courier's file.
func TestManyRevocations(t *testing.T) {
	defer feedserve.SetMaxRevocations(feedserve.SetMaxRevocations(3))
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	for n := range 10 {
		w.put(n, 0, nil)
	}
	p := newPartner(t, w, w.pair("MLI"))
	w.finish()
	p.meet(w)
	p.fetchKey()
	p.checkpoint(0)
	p.follow()
	for n := range 8 {
		w.withdraw(n, 1)
	}
	_, size := p.checkpoint(0)
	gone := map[string]bool{}
	for from := p.r.Size; from > 0; {
		status, h, b, _ := p.get("revocations?epoch=1&from=" + strconv.FormatUint(from, 10) + "&size=" + strconv.FormatUint(size, 10))
		if status != http.StatusOK {
			t.Fatalf("%d %s", status, b)
		}
		set, err := p.r.AcceptRevocations(p.codec, b, p.keys)
		p.must(err)
		if len(set.Records) > 3 {
			t.Errorf("%d records in one set", len(set.Records))
		}
		for _, r := range set.Records {
			gone[r.Record] = true
		}
		from, _ = strconv.ParseUint(h.Get("Vigie-Next"), 10, 64)
	}
	if len(gone) != 8 {
		t.Errorf("%d of 8 withdrawals", len(gone))
	}
	var file bytes.Buffer
	if _, err := feedserve.Export(w.reg, "MLI", p.r.Size, 0, &file); err != nil {
		t.Fatal(err)
	}
	r, err := feed.NewContainerReader(&file)
	p.must(err)
	sets := 0
	for kind, _, err := r.Next(); err == nil; kind, _, err = r.Next() {
		if kind == feed.PartRevocations {
			sets++
		}
	}
	if sets != 3 {
		t.Errorf("%d sets in a file", sets)
	}
}

// TestForeignDocuments: what is reported of another country's documents goes to no
// partner.
func TestForeignDocuments(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}, Reports: true, Groups: sharing.Core}}}})
	for i, issuer := range []watchlist.Country{"SEN", "MLI", "GMB"} {
		r := feedtest.Stolen("SEN", i)
		r.Issuer, r.ReleasableTo = issuer, []watchlist.Country{"MLI"}
		w.do(command.ReportPut{Items: []command.ReportItem{{Op: command.OpCreate, Report: *r}}})
	}
	p := newPartner(t, w, w.pair("MLI"))
	w.finish()
	p.meet(w)
	p.fetchKey()
	p.checkpoint(0)
	p.follow()
	if len(p.held) != 1 {
		t.Errorf("%d of 1 reports", len(p.held))
	}
}
