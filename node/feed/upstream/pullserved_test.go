package upstream_test

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

func (l *lone) do(b command.Body) command.Result {
	l.t.Helper()
	l.mu.Lock()
	l.now = max(l.now+1, time.Now().UnixMilli())
	l.mu.Unlock()
	r, err := l.Propose(l.t.Context(), command.New("admin", b))
	if err != nil || r.Code != command.OK {
		l.t.Fatalf("%T: %s %v %v", b, r.Code, r.Fields, err)
	}
	return r
}

// border gives a country its keys, certified, and its card.
func (l *lone) border(country watchlist.Country, addresses ...string) watchlist.PartnerCard {
	l.t.Helper()
	secret, public, err := note.GenerateKey(rand.Reader, string(country)+"/country/1")
	must(l.t, err)
	offline, err := note.NewSigner(secret)
	must(l.t, err)
	b, err := feedserve.NewBorder(country, time.Now())
	must(l.t, err)
	b.Name, b.CountryKeys, b.Threshold, b.Addresses = "DPAF", []string{public}, 1, addresses
	l.do(command.BorderPut{Border: b})
	l.offline = offline
	l.certify(country, 1)
	card, err := feedserve.Card(country, b)
	must(l.t, err)
	return card
}

// certify has the offline key of a country sign for an epoch.
func (l *lone) certify(country watchlist.Country, epoch uint64) {
	l.t.Helper()
	b, err := registry.Border.Get(l.reg)
	must(l.t, err)
	cert, err := feed.Certificate{
		Origin: country, Serial: epoch, Country: feed.Country{Threshold: 1, Keys: b.CountryKeys},
		Keys: []feed.FeedKey{{Key: b.Signers[0].Verifier, From: epoch, To: epoch, Until: time.Now().AddDate(1, 0, 0).UnixMilli()}},
	}.Sign(l.offline)
	must(l.t, err)
	l.do(command.BorderCertify{Certificate: cert})
}

// serve answers partners and edge posts until the test ends, and gives the address.
func (l *lone) serve() (*feedserve.Server, string) {
	l.t.Helper()
	server, err := feedserve.New(feedserve.Config{
		Registry: l.reg, Wait: func(ctx context.Context, i uint64) error { return l.machine().WaitApplied(ctx, i) }, Propose: l.Propose, Logger: slog.New(slog.DiscardHandler), Held: l.photos.held, Keep: l.photos.keep, Lost: l.photos.missing,
	})
	must(l.t, err)
	on, err := net.Listen("tcp", "127.0.0.1:0")
	must(l.t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(on) }()
	l.t.Cleanup(func() { must(l.t, server.Close()); must(l.t, <-done) })
	return server, on.Addr().String()
}

// pairs with a card, and begins a feed to that country.
func (l *lone) add(own watchlist.Country, card watchlist.PartnerCard) {
	l.t.Helper()
	id, err := feedserve.NewFeedID(own, card.Country)
	must(l.t, err)
	keys, err := feedserve.NewKeys(id, 1, 1, card.Recipient)
	must(l.t, err)
	l.do(command.PartnerPut{Card: card, Follow: len(card.Addresses) > 0, Create: true, Keys: &keys})
	l.do(command.FeedBodies{Feed: string(id), Version: feed.BodiesV8})
}

// TestServedFeed: what the origin's half serves, the receiver's half takes over, while
// the origin goes on writing, and after a change of policy.
func TestServedFeed(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	mali, sen := newCountry(t, "MLI"), newLone(t)
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	mali.add("MLI", sen.border("SEN"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: feedtest.Shown}}}})
	now := time.Now().UnixMilli()
	put := func(n int, ifRevision uint64, change func(*watchlist.Entry)) {
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now, now+1e9, now+1e10
		if change != nil {
			change(e)
		}
		mali.do(command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: ifRevision})
	}
	tick := func() {
		for mali.do(command.FeedTick{}).More {
		}
	}
	for n := range 700 {
		put(n, 0, nil)
	}
	tick()
	sen.add("SEN", card)
	sen.pull()
	sen.until("700 entries", func(k registry.Received) bool { return k.Entries == 700 && k.VerifiedAt > 0 })

	for n := range 300 { // written again while they are fetched
		put(n, 1, func(e *watchlist.Entry) { e.Offence = "another" })
		put(n, 2, func(e *watchlist.Entry) { e.Names[0].Full = "Specimen Change" })
	}
	put(699, 1, func(e *watchlist.Entry) { e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "found" })
	k := sen.until("the changes", func(k registry.Received) bool {
		e, err := sen.reg.Entry(feedtest.Person("MLI", 299).ID)
		return err == nil && e.Names[0].Full == "Specimen Change" && k.Entries == 699
	})
	verified := k.VerifiedAt
	time.Sleep(2 * time.Millisecond)
	tick()
	sen.until("agreement", func(k registry.Received) bool {
		return k.VerifiedAt > verified || k.VerifiedAt >= now && k.Quarantine.Reason == ""
	})
	if k := sen.kept(); k.Quarantine.Reason != "" || k.LastQuarantine.Reason != "" {
		t.Errorf("an honest origin in quarantine: %+v %+v", k.Quarantine, k.LastQuarantine)
	}

	// Templates are withheld from now on: the copies lose them.
	mali.do(command.SharingPut{IfVersion: 1, Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: sharing.Core | sharing.Identity}}}})
	tick()
	sen.until("the new policy", func(registry.Received) bool {
		for e, err := range sen.reg.Each() {
			if err != nil || len(e.Faces) > 0 || len(e.Documents) > 0 {
				return false
			}
		}
		return true
	})
}
