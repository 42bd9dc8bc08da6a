package upstream_test

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// watch follows all partners, and compares what they show all the time.
func (l *lone) watch() {
	p := upstream.New(l, upstream.PullOptions{Logger: slog.New(slog.DiscardHandler), Actor: "system", Pause: 10 * time.Millisecond, Witness: time.Millisecond})
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); p.Run(ctx, func() bool { return true }) }()
	l.t.Cleanup(func() { cancel(); <-done })
}

// heads is what l knows of another country's log of heads.
func (l *lone) heads(of watchlist.Country) registry.ReceivedHeads {
	l.t.Helper()
	list, err := registry.ReceivedFeeds.List(l.reg)
	must(l.t, err)
	for _, r := range list {
		if r.Origin == of && r.Heads != nil {
			return *r.Heads
		}
	}
	return registry.ReceivedHeads{}
}

// region is Senegal, which publishes to Mali and Gambia, and these two, which follow it and
// each other. With twin, Gambia is served by another cluster that has Senegal's keys.
func region(t *testing.T, twin bool) (sen, mali, gambia *lone) {
	t.Helper()
	sen, mali, gambia = newCountry(t, "SEN"), newCountry(t, "MLI"), newCountry(t, "GMB")
	var cards [3]watchlist.PartnerCard
	all := []*lone{sen, mali, gambia}
	for i, l := range all {
		_, addr := l.serve()
		cards[i] = l.border([]watchlist.Country{"SEN", "MLI", "GMB"}[i], addr)
	}
	for i, l := range all {
		for j, c := range cards {
			if i != j && (i > 0 || j > 0) {
				l.add(cards[i].Country, c)
			}
		}
	}
	sen.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{
		{To: sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}, Groups: feedtest.Shown}, {To: sharing.Recipient{Kind: sharing.Partner, Country: "GMB"}, Groups: feedtest.Shown},
	}}})
	put := func(l *lone, n int) {
		e := feedtest.Person("SEN", n)
		now := time.Now().UnixMilli()
		e.Issued, e.ReviewBy, e.ExpiresAt, e.ReleasableTo = now, now+1e9, now+1e10, []watchlist.Country{"MLI", "GMB"}
		l.do(command.EntryPut{Op: command.OpReplace, Entry: *e})
	}
	put(sen, 1)
	if twin {
		other := newCountry(t, "SEN")
		other.index = sen.index
		other.restore(sen.records(), false)
		_, addr := other.serve()
		card := cards[0]
		card.Addresses = []string{addr}
		gambia.do(command.PartnerPut{Card: card, Follow: true})
		put(other, 2)
		all = append(all, other)
	}
	for _, l := range all {
		for l.do(command.FeedTick{}).More {
		}
	}
	mali.watch()
	gambia.watch()
	return sen, mali, gambia
}

// beat has news in all feeds, so that the rounds go on, until ok.
func beat(t *testing.T, what string, ok func() bool, all ...*lone) {
	t.Helper()
	for end := time.Now().Add(3 * time.Minute); !ok(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%s: not within three minutes", what)
		}
		for _, l := range all {
			list, err := registry.SharingDecisions.List(l.reg)
			must(t, err)
			again := command.SharingPut{IfVersion: uint64(len(list))}
			if len(list) > 0 {
				again.Policy = list[len(list)-1].Policy
			}
			l.do(again)
		}
	}
}

// TestWitnesses: partners that are shown the same log of heads find that out, and the origin
// has their signatures.
func TestWitnesses(t *testing.T) {
	sen, mali, gambia := region(t, false)
	beat(t, "agreement", func() bool { return len(mali.heads("SEN").With) == 1 && len(gambia.heads("SEN").With) == 1 }, sen, mali, gambia)
	if h := mali.heads("SEN"); h.With[0].Country != "GMB" || h.Split != nil || h.Size == 0 {
		t.Errorf("Mali: %+v", h)
	}
	beat(t, "the signatures of both", func() bool {
		list, err := registry.Feeds.List(sen.reg)
		must(t, err)
		return list[0].Cosigned != nil && list[1].Cosigned != nil
	}, sen)
	must(t, sen.reg.Verify(t.Context()))
}

// TestAttackSplitWitness: who has a country's keys can't show one partner another history
// than the other, whichever of them asks first.
func TestAttackSplitWitness(t *testing.T) {
	sen, mali, gambia := region(t, true)
	var h registry.ReceivedHeads
	beat(t, "the contradiction", func() bool {
		for _, l := range []*lone{mali, gambia} {
			if h = l.heads("SEN"); h.Split != nil {
				return true
			}
		}
		return false
	}, sen, mali, gambia)
	if h.Split.Reason != "split_view" || h.Split.With == "" || len(h.Split.Note) == 0 || string(h.Split.Note) == string(h.Note) {
		t.Errorf("%+v", h.Split)
	}
}
