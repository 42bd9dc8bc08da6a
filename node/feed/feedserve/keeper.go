package feedserve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"vigie/internal/wait"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// How often the feeds are renewed while nothing changes, and their secrets.
const (
	heartbeat = time.Minute
	keyLife   = 30 * 24 * time.Hour
	// look is how often the keeper looks for unfinished work.
	look = 500 * time.Millisecond
)

// Actor is whom the keeper's commands are by.
const Actor = "node"

// Keeper has the leader renew the feeds: their time, their secrets, and what a change
// of policy left to be done. All fields but Clock and Contacts are required.
type Keeper struct {
	Registry *registry.Store
	// Leads tells whether this node leads.
	Leads   func() bool
	Propose func(context.Context, command.Envelope) (command.Result, error)
	Logger  *slog.Logger
	// Clock gives the time that a command would be stamped with, as Config.Clock does.
	Clock func() (now int64, trusted bool)
	// Contacts collects the members' unrecorded contacts with edge posts.
	Contacts func(context.Context) []watchlist.PostContact

	collectedAt time.Time
}

// Run works until ctx ends.
func (k *Keeper) Run(ctx context.Context) {
	for wait.Beat(ctx, look) {
		if !k.Leads() {
			continue
		}
		err := k.work(ctx)
		if err != nil && ctx.Err() == nil && !errors.Is(err, watchlist.ErrNoLeader) {
			k.Logger.Warn("the feeds to partners could not be renewed", "error", err)
			// What fails now hardly succeeds half a second later.
			wait.Until(ctx, time.After(10*time.Second))
		}
	}
}

// work does what is due now.
func (k *Keeper) work(ctx context.Context) error {
	feeds, err := registry.Feeds.List(k.Registry)
	if err != nil || len(feeds) == 0 {
		return err
	}
	now, _ := readClock(k.Clock)
	states, err := registry.PartnerStates.List(k.Registry)
	if err != nil {
		return err
	}
	due := slices.ContainsFunc(states, func(p watchlist.PartnerState) bool { return p.BucketsLeft > 0 })
	for _, f := range feeds {
		if !f.Ended && (f.Keys.Epoch != f.Epoch || now.Sub(time.UnixMilli(f.KeyedAt)) > keyLife) {
			if err := k.Rekey(ctx, Actor, f); err != nil {
				return err
			}
			due = true
		}
		due = due || f.Ended || f.Walk != "" || len(f.FormerLayers) > 0 || now.Sub(time.UnixMilli(f.Issued)) >= heartbeat
	}
	var tick command.FeedTick
	if contacts := k.collectContacts(ctx, feeds, due); len(contacts) > 0 {
		tick.Contacts, due = &contacts, true
	}
	for due && ctx.Err() == nil {
		r, err := k.Propose(ctx, command.New(Actor, tick))
		if err != nil {
			return fmt.Errorf("renew the feeds: %w", err)
		}
		due, tick = r.More, command.FeedTick{}
	}
	return nil
}

// collectContacts returns the contacts for a tick that is due. A busy list needs no ticks, so it also returns them once a heartbeat.
func (k *Keeper) collectContacts(ctx context.Context, feeds []registry.Feed, isTickDue bool) []watchlist.PostContact {
	hasPosts := slices.ContainsFunc(feeds, func(f registry.Feed) bool { return f.ID.Post() != "" })
	isDue := isTickDue || time.Since(k.collectedAt) >= heartbeat
	if k.Contacts == nil || !hasPosts || !isDue {
		return nil
	}
	k.collectedAt = time.Now()
	return k.Contacts(ctx)
}

// Rekey draws the next secrets of a feed, on behalf of an actor.
func (k *Keeper) Rekey(ctx context.Context, actor string, f registry.Feed) error {
	recipient, err := k.recipient(f)
	if err != nil {
		return err
	}
	keys, err := NewKeys(f.ID, f.Epoch, f.Keys.Generation+1, recipient)
	if err != nil {
		return err
	}
	r, err := k.Propose(ctx, command.New(actor, command.FeedRekey{Keys: keys}))
	if err != nil {
		return fmt.Errorf("renew the keys of a feed: %w", err)
	}
	// Conflict: another node was faster.
	if r.Code != command.OK && r.Code != command.Conflict {
		return fmt.Errorf("renew the keys of a feed: %s", r.Code)
	}
	return nil
}

// recipient is the key that the content keys of a feed are encrypted to.
func (k *Keeper) recipient(f registry.Feed) ([]byte, error) {
	if f.Former != nil {
		return f.Former.Card.Recipient, nil
	}
	name := f.ID.Post()
	if name == "" {
		p, err := registry.Partners.Get(k.Registry, f.Country)
		return p.Card.Recipient, err
	}
	posts, err := k.Registry.EdgePosts()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(posts, func(p watchlist.EdgePost) bool { return p.Name == name && p.Feed == string(f.ID) })
	if i < 0 {
		return nil, watchlist.ErrNotFound
	}
	return posts[i].Recipient, nil
}
