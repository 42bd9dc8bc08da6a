package upstream_test

import (
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// TestFeedForgets: an origin forgets what its partner has had for a quarter of a year, but for
// what is live. The partner goes on, a new one takes the state, and one that was restored from
// before keeps its list and is told why.
func TestFeedForgets(t *testing.T) {
	const quarter = 91 * 24 * 60 * 60 * 1000
	mali, sen := newCountry(t, "MLI"), newLone(t)
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	mali.add("MLI", sen.border("SEN"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: feedtest.Shown}}}})
	revision, began := map[int]uint64{}, mali.now
	put := func(n int, change func(*watchlist.Entry)) {
		t.Helper()
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = began, began+2e10, began+3e10
		if change != nil {
			change(e)
		}
		mali.do(command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: revision[n]})
		revision[n]++
	}
	tick := func() {
		for mali.do(command.FeedTick{}).More {
		}
	}
	trim := func() (registry.Feed, registry.FeedTrim) {
		t.Helper()
		list, err := registry.Feeds.List(mali.reg)
		must(t, err)
		v, err := mali.reg.View()
		must(t, err)
		defer v.Close()
		x, err := v.FeedTrim(&list[0])
		must(t, err)
		return list[0], x
	}
	for n := range 300 {
		put(n, nil)
	}
	tick()
	sen.add("SEN", card)
	sen.pull()
	// until has news until the partner was asked what is due, and has it all.
	until := func(what string, entries uint64, ok func(registry.FeedTrim) bool) {
		t.Helper()
		for end := time.Now().Add(3 * time.Minute); ; time.Sleep(20 * time.Millisecond) {
			put(0, nil)
			if _, x := trim(); ok(x) {
				break
			}
			if time.Now().After(end) {
				t.Fatalf("%s: not within three minutes", what)
			}
		}
		tick()
		size := func() uint64 { f, _ := trim(); return f.Size }()
		sen.until(what, func(k registry.Received) bool {
			return k.Entries == entries && k.VerifiedAt > 0 && k.Live == entries && size > 0
		})
	}
	until("a note", 300, func(x registry.FeedTrim) bool { return x.Next == 256 && x.Size == 0 })
	old := sen.records()
	for n := range 290 {
		put(n, func(e *watchlist.Entry) { e.Names[0].Full = "Specimen Change" })
	}
	put(299, func(e *watchlist.Entry) { e.Status = watchlist.StatusSuspended })
	for range 2 {
		for _, l := range []*lone{mali, sen} {
			l.mu.Lock()
			l.now += quarter
			l.mu.Unlock()
		}
		_, before := trim()
		until("something forgotten", 299, func(x registry.FeedTrim) bool { return x.Size > before.Size })
	}
	f, x := trim()
	if x.Size != 512 || x.Swept != x.Size {
		t.Errorf("forgotten: %d, deleted up to %d", x.Size, x.Swept)
	}
	v, err := mali.reg.View()
	must(t, err)
	left := uint64(0)
	for _, err := range v.FeedLeaves(&f, 0) {
		must(t, err)
		left++
	}
	must(t, v.Close())
	// The live ones, the content key, and what came later.
	if most := f.Live + 1 + f.Size - x.Size; left > most || left >= f.Size {
		t.Errorf("%d leaves are left of %d, %d of them forgotten, %d live", left, f.Size, x.Size, f.Live)
	}
	must(t, mali.reg.Verify(t.Context()))
	put(299, nil) // on the list again, though its tombstone is forgotten
	sen.until("the entry again", func(k registry.Received) bool { return k.Entries == 300 && k.Quarantine.Reason == "" })
	if k := sen.kept(); k.LastQuarantine.Reason != "" {
		t.Errorf("an honest origin in quarantine: %+v", k.LastQuarantine)
	}

	// The partner's next cluster has its keys and nothing else; another one has an old state.
	border, err := registry.Border.Get(sen.reg)
	must(t, err)
	for _, restored := range []bool{false, true} {
		next := newLone(t)
		sen.mu.Lock()
		index, now := sen.index, sen.now
		sen.mu.Unlock()
		next.now = now
		if restored {
			next.index = index
			next.restore(old, false)
		} else {
			next.do(command.BorderPut{Border: border})
			next.add("SEN", card)
		}
		before := next.kept()
		p := next.pull()
		if !restored {
			next.until("the state", func(k registry.Received) bool { return k.Entries == 300 && k.VerifiedAt > 0 })
			continue
		}
		for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
			if _, failed := p.Counts(); failed > 0 {
				break
			}
			if time.Now().After(end) {
				t.Fatal("a partner from before is not refused within three minutes")
			}
		}
		if k := next.kept(); k.Entries != before.Entries || string(k.Ratchet) != string(before.Ratchet) {
			t.Errorf("a refused partner has %d entries, and had %d", k.Entries, before.Entries)
		}
	}
}
