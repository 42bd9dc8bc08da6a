package upstream

import (
	"context"
	"fmt"
	"slices"
	mutex "sync" // a type of this package is called sync

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// homeRecord is what an edge post has noted of its home. Each change writes all of it, so one is
// made after the other.
type homeRecord struct{ mu mutex.Mutex }

// MoveHome has this edge post ask its home at other addresses from here on, in the name of
// actor. The result says what is wrong with them, and the error wraps watchlist.ErrNotFound
// where this cluster is no edge post, or was removed by its home. Safe for concurrent use.
func (p *Puller) MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error) {
	p.record.mu.Lock()
	defer p.record.mu.Unlock()
	h, err := registry.Home.Get(p.c.Registry())
	if err == nil && h.Removed {
		err = watchlist.ErrNotFound
	}
	if err != nil {
		return command.Result{}, fmt.Errorf("the home of this post: %w", err)
	}
	h.Addresses = addresses
	return p.c.Propose(ctx, command.New(actor, command.HomePut{Home: h}))
}

// change notes something about the home that is followed.
func (f *follower) change(ctx context.Context, what func(*watchlist.Home)) error {
	f.record.mu.Lock()
	defer f.record.mu.Unlock()
	h, err := registry.Home.Get(f.in.c.Registry())
	if err != nil {
		return fmt.Errorf("the home of this post: %w", err)
	}
	what(&h)
	_, err = f.in.propose(ctx, command.HomePut{Home: h})
	return err
}

// describeAddresses says in a request for news at which addresses this post looks for its home.
func (f *follower) describeAddresses() string {
	home, err := registry.Home.Get(f.in.c.Registry())
	if err != nil {
		return ""
	}
	return "&dials=" + feedserve.ListAddressDigests(home.Addresses)
}

// learnAddresses adds the addresses that the home announces. After a failure the next answer brings them again.
func (f *follower) learnAddresses(ctx context.Context, header string) {
	if header == "" {
		return
	}
	home, err := registry.Home.Get(f.in.c.Registry())
	if err == nil && !slices.Equal(feedserve.MergeAddresses(home.Addresses, header), home.Addresses) {
		err = f.change(ctx, func(h *watchlist.Home) { h.Addresses = feedserve.MergeAddresses(h.Addresses, header) })
	}
	if err == nil {
		f.heardAddresses = header
	}
}
