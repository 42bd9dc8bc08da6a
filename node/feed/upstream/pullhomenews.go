package upstream

import (
	"context"
	"slices"
	"sync/atomic"

	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// HomeNews is what an edge post's home said when it was last asked for news.
type HomeNews struct {
	// Notes marks the home's notes. It is "" before the first answer.
	Notes string
	// Epoch and Size are those of the feed at home.
	Epoch, Size uint64
	// address counts along the home's addresses to the one that answered.
	address int
	// isOutdated tells that the answer was not used, because the home is too old.
	isOutdated bool
}

// homeNews passes the news from the follower to other goroutines. The zero value is ready.
type homeNews struct {
	last atomic.Pointer[HomeNews]
	// pace wakes the loops that act on news.
	pace *wait.Pace
}

func (n *homeNews) note(news HomeNews) {
	n.last.Store(&news)
	n.pace.Stir()
}

func (n *homeNews) read() HomeNews {
	if last := n.last.Load(); last != nil {
		return *last
	}
	return HomeNews{}
}

// HomeNews returns what this edge post's home last announced.
func (p *Puller) HomeNews() HomeNews { return p.news.read() }

// HasWholeList reports whether this edge post has taken over all entries and withdrawals that its home has announced.
func (p *Puller) HasWholeList(h *watchlist.Home) bool {
	news := p.news.read()
	k, err := newIntake(p.c, feed.ID(h.Feed).Origin(), p.opt.Actor).kept()
	return err == nil && k.agrees() && k.r.Epoch == news.Epoch && k.r.Size >= news.Size
}

// preferLinked returns the home with the address first that has announced the news.
func (p *Puller) preferLinked(h watchlist.Home) *watchlist.Home {
	first := p.news.read().address % len(h.Addresses)
	h.Addresses = slices.Concat(h.Addresses[first:], h.Addresses[:first])
	return &h
}

// ReportAccounts tells an edge post's home which accounts the post has.
func (p *Puller) ReportAccounts(ctx context.Context, h *watchlist.Home, accounts []watchlist.PostAccount) error {
	_, err := postHome(ctx, p.preferLinked(*h), "accounts", accounts, p.opt)
	return err
}

// ReportIncidents hands incidents to an edge post's home, which counts each once.
func (p *Puller) ReportIncidents(ctx context.Context, h *watchlist.Home, incidents []feedserve.Incident) error {
	_, err := postHome(ctx, p.preferLinked(*h), "incidents", incidents, p.opt)
	return err
}

// AskNotes asks an edge post's home for the notes in which the two differ.
func (p *Puller) AskNotes(ctx context.Context, h *watchlist.Home, q feedserve.NotesQuery) (feedserve.NotesPage, error) {
	const path = "notes?" + feedserve.ReturnsParameter
	return askHome[feedserve.NotesPage](ctx, p.preferLinked(*h), path, "the home's notes", q, p.opt)
}
