package upstream

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// noteCopier keeps this post's copies of its home's notes up to date.
type noteCopier struct {
	s *Service
	// home and own are the marks that were last compared. If that changed nothing, as when a clearance has ended by this post's clock
	// alone, the home is not asked again until one of them changes.
	home, own string
	// unconfirmedAt is that of the home's record at the last look. A post keeps notes of its own only until it is confirmed.
	unconfirmedAt int64
}

func (c *noteCopier) update(ctx context.Context, h *watchlist.Home) error {
	held, err := c.s.Cluster.Registry().PostNotes()
	if err != nil {
		return err
	}
	if h.Removed {
		return c.apply(ctx, command.HomeNotes{Drop: slices.Concat(held.Groups[:]...)})
	}
	if h.UnconfirmedAt != c.unconfirmedAt {
		c.home, c.own, c.unconfirmedAt = "", "", h.UnconfirmedAt
	}
	puller := c.s.puller
	home, own := puller.HomeNews().Notes, feedserve.MarkNotes(held)
	switch {
	case home == "" || !puller.Linked():
		return nil
	case home == own:
		c.home, c.own = home, own
		return nil
	case home == c.home && own == c.own:
		return nil
	case home == c.home && !puller.HasWholeList(h):
		return nil // An entry that arrives ends its clearances here. Those that still hold are fetched once all entries are in.
	}
	change, mark, err := fetchNotes(held, func(q feedserve.NotesQuery) (feedserve.NotesPage, error) { return puller.AskNotes(ctx, h, q) })
	if err != nil {
		return err
	}
	if err := c.apply(ctx, change); err != nil {
		return err
	}
	c.home, c.own = mark, own
	if after, err := c.s.Cluster.Registry().PostNotes(); err != nil || after.Sum != held.Sum {
		c.own = "" // The copies may fall back to the same mark before the next look.
		return err
	}
	if mark != puller.HomeNews().Notes {
		return errors.New("the home has answered with other notes than it has announced")
	}
	return nil
}

// fetchNotes returns the change that turns the held notes into the home's, and the home's mark when it began to answer.
func fetchNotes(
	held *registry.PostNotes, ask func(feedserve.NotesQuery) (feedserve.NotesPage, error),
) (change command.HomeNotes, mark string, err error) {
	q := feedserve.NotesQuery{Sums: held.Sums}
	stale := map[string]watchlist.PostNote{}
	isUnconfirmed := false
	for isLast := false; !isLast; {
		page, err := ask(q)
		if err != nil {
			return change, "", err
		}
		if q.From == 0 {
			mark = page.Mark
		}
		for _, group := range page.Groups {
			for _, n := range held.Groups[group] {
				stale[n.Key()] = n
			}
		}
		for _, n := range page.Notes {
			if !reflect.DeepEqual(n, stale[n.Key()]) {
				change.Put = append(change.Put, n)
			}
			delete(stale, n.Key())
		}
		isUnconfirmed = isUnconfirmed || page.IsUnconfirmed
		isLast = page.Next <= q.From
		q.From = page.Next
	}
	for _, n := range stale {
		change.Drop = append(change.Drop, n)
	}
	if isUnconfirmed {
		change = keepLostDecisions(change, held)
	}
	// A family comes before the spellings that join it.
	slices.SortFunc(change.Put, func(a, b watchlist.PostNote) int { return strings.Compare(a.Key(), b.Key()) })
	return change, mark, nil
}

// keepLostDecisions keeps a restored home from undoing at this post the decisions that the home has lost. A clearance that was
// given in the lost time stays as an unconfirmed one.
func keepLostDecisions(change command.HomeNotes, held *registry.PostNotes) (kept command.HomeNotes) {
	own, lost := map[string]*watchlist.Decision{}, map[string]*watchlist.Decision{}
	for _, n := range slices.Concat(held.Groups[:]...) {
		if n.Decision != nil {
			own[n.Key()] = n.Decision
		}
	}
	for _, n := range change.Drop {
		if n.Decision != nil {
			lost[n.Key()] = n.Decision
		}
	}
	for _, n := range change.Put {
		if d := own[n.Key()]; d != nil && d.At > n.Decision.At {
			lost[n.Key()] = d
		}
	}
	findLost := func(n watchlist.PostNote) *watchlist.Decision {
		if c := cmp.Or(n.Clearance, n.Unconfirmed); c != nil {
			n = watchlist.PostNote{Decision: &watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication)}}
		}
		return lost[n.Key()]
	}
	for _, n := range change.Put {
		if d := findLost(n); d == nil || (n.Decision == nil && !d.Revokes) {
			kept.Put = append(kept.Put, n)
		}
	}
	for _, n := range change.Drop {
		if findLost(n) == nil {
			kept.Drop = append(kept.Drop, n)
		} else if n.Clearance != nil {
			unconfirmed := *n.Clearance
			unconfirmed.Unconfirmed = true
			kept.Put = append(kept.Put, watchlist.PostNote{Unconfirmed: &unconfirmed})
		}
	}
	return kept
}

// apply stores a change in as many commands as it takes. Revocations come first.
func (c *noteCopier) apply(ctx context.Context, rest command.HomeNotes) error {
	for len(rest.Drop)+len(rest.Put) > 0 {
		part := command.HomeNotes{Drop: rest.Drop[:countFitting(rest.Drop)]}
		if len(part.Drop) == 0 {
			part.Put = rest.Put[:countFitting(rest.Put)]
		}
		if err := c.s.applyAtPost(ctx, part); err != nil {
			return err
		}
		rest.Drop, rest.Put = rest.Drop[len(part.Drop):], rest.Put[len(part.Put):]
	}
	return nil
}
