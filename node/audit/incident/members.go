package incident

import (
	"context"
	"maps"
	"slices"
	"sort"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// This file makes the limits hold for the cluster. A voter counts the other members' events too, from its copies of their logs. The
// leader raises the alerts that only the sums show, and tells every member whom they stop, since a nonvoter holds no copies.

const (
	pathBans    = "/v1/browsing-bans"
	followEvery = time.Second
	// reviewAfter is how long the leader waits for a member's own alert, which follows its event in the log.
	reviewAfter = 5 * time.Second
	// remindEvery is how often bans are sent again, because a member forgets them at a restart.
	remindEvery = time.Minute
	banTimeout  = 10 * time.Second
)

// bans are the accounts that the leader found stopped at a time, each with whether its faces are stopped too.
type bans struct {
	At       int64           `cbor:"1,keyasint"`
	Accounts map[string]bool `cbor:"2,keyasint,omitempty"`
}

// telling is the last attempt to send bans to a member.
type telling struct {
	accounts  map[string]bool
	at        time.Time
	hasFailed bool
}

// Follow counts the events of the other members, and exchanges bans with them, until ctx ends. copies lists the copies of audit logs.
func (d *Detector) Follow(ctx context.Context, copies func() []*evidence.TrailCopy) {
	transport.Handle(d.node.MemberRoutes, pathBans, func(_ context.Context, b bans) (bool, error) {
		d.heard.Store(&b)
		return true, nil
	})
	select {
	case <-d.restored: // The alerts of earlier runs are known, and are not raised again.
	case <-ctx.Done():
		return
	}
	next := map[*evidence.TrailCopy]uint64{}
	unreviewed := map[string]time.Time{}
	told := map[watchlist.NodeID]*telling{}
	for wait.Beat(ctx, followEvery) {
		if len(d.node.Directory.Others()) == 0 {
			d.heard.Store(nil)
			continue
		}
		held := copies()
		maps.DeleteFunc(next, func(c *evidence.TrailCopy, _ uint64) bool { return !slices.Contains(held, c) })
		for _, c := range held {
			// An edge post is not trusted to stop anybody at home.
			if c.Post() == "" && c.Source != d.node.ID() {
				next[c] = d.countCopy(ctx, c, next[c], unreviewed)
			}
		}
		if !d.node.Leads() {
			clear(told)
			continue
		}
		d.heard.Store(nil)
		d.reviewAccounts(ctx, unreviewed)
		d.tellBans(ctx, told)
	}
}

// countCopy counts a copy's events from a number on, or the last day's if that is 0, and returns the number to go on with.
func (d *Detector) countCopy(ctx context.Context, c *evidence.TrailCopy, from uint64, unreviewed map[string]time.Time) uint64 {
	now := d.node.Now().UnixMilli()
	if from == 0 {
		from = 1 + uint64(sort.Search(int(c.Count()), func(i int) bool { return c.ReadTime(uint64(i)+1) > now-window.Milliseconds() }))
	}
	for from <= c.Count() && ctx.Err() == nil {
		events, err := c.Read(from, audit.MaxRead)
		if err != nil || len(events) == 0 {
			break // The next round tries again. Damage is reported by the scrub.
		}
		for i := range events {
			if e := &events[i]; distance(now, e.Time) < window {
				d.cases.dropCurrent(e)
				if d.tracker.hear(e) && unreviewed[e.Principal].IsZero() {
					unreviewed[e.Principal] = time.Now()
				}
			}
		}
		from = events[len(events)-1].Seq + 1
	}
	return from
}

// reviewAccounts raises the alerts that no member has raised, about the accounts that have acted elsewhere.
func (d *Detector) reviewAccounts(ctx context.Context, unreviewed map[string]time.Time) {
	for account, since := range unreviewed {
		if time.Since(since) < reviewAfter {
			continue
		}
		delete(unreviewed, account)
		d.applyLift(account)
		for _, a := range d.tracker.review(account, d.node.Now().UnixMilli()) {
			d.raise(ctx, &a)
		}
	}
}

// tellBans sends the bans to the members that lack them. Without bans a link stays idle. A member of an earlier release refuses them.
func (d *Detector) tellBans(ctx context.Context, told map[watchlist.NodeID]*telling) {
	b := bans{At: d.node.Now().UnixMilli(), Accounts: map[string]bool{}}
	for _, account := range d.tracker.listAccounts() {
		if d.isCountedOut(account) {
			b.Accounts[account] = d.tracker.facesSpent(account, b.At)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, banTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, m := range d.node.Directory.Others() {
		last := told[m.ID]
		isDue := last == nil || !maps.Equal(last.accounts, b.Accounts) ||
			(last.hasFailed || len(b.Accounts) > 0) && time.Since(last.at) > remindEvery
		if isDue && d.node.FindPeer(m.ID).IsReachable {
			t := &telling{accounts: b.Accounts, at: time.Now()}
			told[m.ID] = t
			calls.Go(func() { t.hasFailed = transport.Post(ctx, d.node.Net.Client(), m.ID, pathBans, b, nil) != nil })
		}
	}
	calls.Wait()
}

// findBan reports whether the leader has stopped an account's browsing, and its faces too. A node that is cut off keeps a ban for a day.
func (d *Detector) findBan(account string) (isBanned, hasFaces bool) {
	b := d.heard.Load()
	if b == nil || d.tracker.limits().StopAt == 0 {
		return false, false
	}
	hasFaces, isBanned = b.Accounts[account]
	if !isBanned || distance(b.At, d.node.Now().UnixMilli()) >= window || d.applyLift(account) >= b.At {
		return false, false
	}
	return true, hasFaces
}
