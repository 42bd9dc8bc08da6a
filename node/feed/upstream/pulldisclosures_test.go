package upstream_test

import (
	"log/slog"
	"net"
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

// TestDisclosures: what an owner discloses of one entry reaches the partner within a round,
// opens the leaf that it holds, follows the entry's changes, and goes with it. What does not
// open that leaf is refused and changes nothing.
func TestDisclosures(t *testing.T) {
	mali, sen := newCountry(t, "MLI"), newLone(t)
	server, err := feedserve.New(feedserve.Config{
		Registry: mali.reg, Wait: mali.fsm.WaitApplied, Propose: mali.Propose, Logger: slog.New(slog.DiscardHandler),
	})
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() { must(t, server.Close()); must(t, <-done) })
	card := mali.border("MLI", l.Addr().String())
	mali.add("MLI", sen.border("SEN"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: feedtest.Shown}}}})
	now := time.Now().UnixMilli()
	e, other := feedtest.Person("MLI", 1), feedtest.Person("MLI", 2)
	for _, x := range []*watchlist.Entry{e, other} {
		x.Issued, x.ReviewBy, x.ExpiresAt = now, now+1e9, now+1e10
		mali.do(command.EntryPut{Op: command.OpCreate, Entry: *x})
	}
	for mali.do(command.FeedTick{}).More {
	}
	sen.add("SEN", card)
	sen.pull()
	sen.until("two entries", func(k registry.Received) bool { return k.Entries == 2 && k.VerifiedAt > 0 })

	told := func(facts string) func(registry.Received) bool {
		return func(registry.Received) bool {
			d, err := registry.DisclosedEntries.Get(sen.reg, e.ID)
			if err != nil || len(d.Parts) != 1 || d.Parts[0].Group != sharing.Case {
				return false
			}
			var x feed.Disclosure
			must(t, command.Unmarshal(d.Parts[0].Disclosure, &x))
			part, err := x.Entry()
			must(t, err)
			return part.Facts == facts && len(part.Names) == 0
		}
	}
	begin := time.Now()
	mali.do(command.Disclose{To: "SEN", Entry: e.ID, Groups: sharing.Case, Reason: "hit"})
	sen.until("the case", told("seen at a crossing"))
	t.Logf("disclosed after %v", time.Since(begin).Round(time.Millisecond))
	if here, err := sen.reg.Entry(e.ID); err != nil || here.Facts != "" {
		t.Errorf("the copy itself was changed: %v", err)
	}
	if _, err := registry.DisclosedEntries.Get(sen.reg, other.ID); err == nil {
		t.Error("another entry is disclosed too")
	}
	e.Facts = "seen again"
	mali.do(command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: 1})
	sen.until("the changed case", told("seen again"))

	forge := func(what string, change func(*feed.Disclosure)) {
		t.Helper()
		d, err := registry.DisclosedEntries.Get(sen.reg, e.ID)
		must(t, err)
		var x feed.Disclosure
		must(t, command.Unmarshal(d.Parts[0].Disclosure, &x))
		change(&x)
		b, err := feed.Disclosures{UpTo: 1 << 40, List: []feed.Disclosure{x}}.Encode()
		must(t, err)
		k := sen.kept()
		r, err := sen.Propose(t.Context(), command.New("a", command.ReceivedDisclosures{Origin: "MLI", Feed: k.Feed, List: b}))
		must(t, err)
		if r.Code != command.FeedRefused || sen.kept().Disclosed != k.Disclosed || !told("seen again")(k) {
			t.Errorf("%s: %s %s", what, r.Code, r.Reason)
		}
	}
	forge("another text", func(d *feed.Disclosure) { d.Body = append([]byte(nil), d.Body...); d.Body[len(d.Body)-1] ^= 1 })
	forge("another entry's", func(d *feed.Disclosure) { d.Leaf.Record = string(other.ID) })
	forge("another revision", func(d *feed.Disclosure) { d.Leaf.Revision++ })
	forge("another group", func(d *feed.Disclosure) { d.Group = sharing.Photo })

	e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "found"
	mali.do(command.EntryPut{Op: command.OpWithdraw, Entry: *e, IfRevision: 2})
	sen.until("the withdrawal", func(k registry.Received) bool { return k.Entries == 1 })
	if _, err := registry.DisclosedEntries.Get(sen.reg, e.ID); err == nil {
		t.Error("the case outlives the entry")
	}
	if list, err := mali.reg.Disclosures(); err != nil || len(list) != 0 {
		t.Errorf("decisions outlive the entry: %+v %v", list, err)
	}
}
