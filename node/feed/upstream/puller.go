package upstream

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/node/audit/evidence"
	"vigie/node/feed/feedserve"

	"golang.org/x/time/rate"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// The pauses after a failure: doubled each time, and between half and all of that. A
// partner that can't be reached is tried again every few seconds, so that withdrawals
// come as soon as the link does; one that answers with an error each minute; one whose
// feed does not hold more rarely.
const (
	firstPause = time.Second
	lastReach  = 2 * time.Second
	lastPause  = time.Minute
	lastRefuse = 5 * time.Minute
)

// rounds is how many rounds a partner gets that has news each time; from then on it is
// four a second, so that it can't keep this node busy.
const (
	rounds = 30
	steady = 4
)

// PullOptions say how to pull.
type PullOptions struct {
	Logger *slog.Logger
	// Dial replaces the network, for tests; nil is TCP.
	Dial func(ctx context.Context, network, addr string) (net.Conn, error)
	// Actor is who the commands are from.
	Actor string
	// Pause is the first pause after a failure (0: a second), Idle how long a partner's
	// answer may stand still (0: 30 s).
	Pause, Idle time.Duration
	// Photo gives a photo of a partner's entry that is on this cluster's disks: an origin that
	// lost the end of its log gets its photos back. Without it nobody does.
	Photo func(context.Context, watchlist.BlobID) ([]byte, error)
	// HomeTime, if set, is told the time each time that this edge post's home says it.
	HomeTime func(time.Time)
	// State, if set, returns what this edge post tells its home of its machine.
	State func() (state watchlist.PostState, isKnown bool)
	// Trail, if set, has the audit events that this edge post owes its home.
	Trail *evidence.Uplink
	// BeforeHandIn, if set, is called when this edge post's home has lost the end of its feed, before the home gets it back.
	BeforeHandIn func(context.Context)
	// Witness is how often partners are asked what they show to all (0: ten minutes).
	Witness time.Duration
}

// Puller follows the feeds of all partners that are to be followed, while it is this
// node's turn.
type Puller struct {
	c   Cluster
	opt PullOptions
	// refused counts what was refused since the start, failed the rounds that failed
	// otherwise.
	refused, failed atomic.Uint64
	// linked tells whether this edge post's home answered the last time it was asked.
	linked  atomic.Bool
	record  homeRecord
	heard   rumours
	dropped droppedRecords
	news    homeNews
	records atomic.Pointer[feedserve.RecordsMark]
}

// New makes a Puller. Run starts it.
func New(c Cluster, opt PullOptions) *Puller {
	opt.Pause = cmp.Or(opt.Pause, firstPause)
	opt.Witness = cmp.Or(opt.Witness, witnessEvery)
	opt.Idle = cmp.Or(opt.Idle, defaultIdle)
	p := &Puller{c: c, opt: opt}
	p.records.Store(new(feedserve.RecordsMark))
	return p
}

// Counts gives how many parts of feeds were refused since the start, and how many
// rounds failed because a partner could not be reached or answered with an error.
func (p *Puller) Counts() (refused, failed uint64) { return p.refused.Load(), p.failed.Load() }

// running is one partner that is followed.
type running struct {
	cancel context.CancelFunc
	done   chan struct{}
	// updated tells another card from the same one, addresses a home that has moved.
	updated   int64
	addresses []string
	spki      string
}

func (r *running) stop() {
	r.cancel()
	<-r.done
}

// Run follows partners until ctx ends, whenever turn says that it is this node's turn.
func (p *Puller) Run(ctx context.Context, turn func() bool) {
	all := map[watchlist.Country]*running{}
	defer func() {
		for _, r := range all {
			r.stop()
		}
	}()
	for {
		if err := p.dropped.refresh(p.c.Registry()); err != nil {
			p.opt.Logger.Debug("the received lists could not be checked for dropped records", "error", err)
		}
		var want []watchlist.Partner
		if turn() {
			want = p.wanted()
			p.purge(ctx)
		}
		p.match(ctx, all, want)
		if !wait.Beat(ctx, 500*time.Millisecond) {
			return
		}
	}
}

// wanted lists the partners to follow.
func (p *Puller) wanted() (out []watchlist.Partner) {
	list, err := registry.Partners.List(p.c.Registry())
	if err != nil {
		p.opt.Logger.Warn("the partners could not be read", "error", err)
	}
	out = watchlist.Filter(list, func(x watchlist.Partner) bool { return x.Follow && len(x.Card.Addresses) > 0 })
	if h, err := registry.Home.Get(p.c.Registry()); err == nil && !h.Removed {
		out = append(out, homeCard(&h))
	}
	return out
}

// match starts and stops followers so that they are those of want.
func (p *Puller) match(ctx context.Context, all map[watchlist.Country]*running, want []watchlist.Partner) {
	keep := map[watchlist.Country]bool{}
	for _, x := range want {
		country := x.Card.Country
		keep[country] = true
		if r := all[country]; r != nil {
			if r.updated == x.UpdatedAt && r.spki == x.Card.SPKI && slices.Equal(r.addresses, x.Card.Addresses) {
				continue
			}
			r.stop()
		}
		life, cancel := context.WithCancel(ctx)
		r := &running{cancel: cancel, done: make(chan struct{}), updated: x.UpdatedAt, addresses: x.Card.Addresses, spki: x.Card.SPKI}
		all[country] = r
		go func() {
			defer close(r.done)
			p.follow(life, x)
		}()
	}
	for country, r := range all {
		if !keep[country] {
			r.stop()
			delete(all, country)
		}
	}
}

// purge goes on with the deletion of removed partners' lists.
func (p *Puller) purge(ctx context.Context) {
	list, err := registry.ReceivedFeeds.List(p.c.Registry())
	if err != nil {
		return // Run's next turn tries again
	}
	for _, r := range list {
		for more := r.Removed != nil; more && ctx.Err() == nil; {
			res, err := newIntake(p.c, r.Origin, p.opt.Actor).propose(ctx, command.ReceivedPurge{Origin: r.Origin})
			if more = err == nil && res.More; !more && err == nil {
				p.opt.Logger.Info("the list of a removed partner is deleted", "partner", string(r.Origin))
			}
		}
	}
}

// follow follows one partner until ctx ends.
func (p *Puller) follow(ctx context.Context, x watchlist.Partner) {
	log := p.opt.Logger.With("partner", string(x.Card.Country))
	f, err := p.follower(x, log)
	for told := false; err != nil; f, err = p.follower(x, log) {
		if !told {
			log.Error("a partner can't be followed; this is tried again each minute", "error", err)
		}
		told = true
		if wait.Until(ctx, time.After(lastPause)); ctx.Err() != nil {
			return
		}
	}
	defer f.c.close()
	pause := p.opt.Pause
	for pace := rate.NewLimiter(steady, rounds); pace.Wait(ctx) == nil; {
		err := p.safely(ctx, f)
		if isTaken, keyErr := f.examineKey(ctx, err); isTaken {
			log.Warn("the other side has replaced its keys: the old ones are refused from now on", "event", "partner_keys_replaced")
			wait.Until(ctx, time.After(lastReach))
			continue
		} else if keyErr != nil {
			err = errors.Join(err, keyErr)
		}
		if f.home && ctx.Err() == nil {
			p.linked.Store(answered(err))
		}
		if f.home && saidWord(err, "removed") {
			err = p.NoteRemoval(ctx, err)
		}
		if err == nil {
			if f.troubles.end() {
				log.Info("the partner's feed goes on")
			}
			pause, f.raced = p.opt.Pause, 0
			continue
		}
		if ctx.Err() != nil {
			return
		}
		if errors.Is(err, errHeld) || f.mend(err) {
			continue
		}
		most := patience(err)
		if feed.ReasonOf(err) != "" {
			p.refused.Add(1)
			if merr := f.mark(ctx, err); merr != nil {
				log.Warn("the quarantine could not be recorded", "error", merr)
			}
		} else {
			p.failed.Add(1)
		}
		if f.troubles.begin(kindOf(err)) {
			log.Warn("the partner's feed can't be followed now; its list stays as it was", "error", err, "next_try", pause.String())
		}
		f.c.next()
		if f.trail != nil {
			f.trail.Forget()
		}
		pause = min(pause, most)
		if rest := max(jitter(pause), retryAfter(err)); f.spared {
			f.later = time.Now().Add(rest)
		} else {
			wait.Until(ctx, time.After(rest))
		}
		pause = min(2*pause, most)
	}
}

// follower makes what follows one partner, or this post's home.
func (p *Puller) follower(x watchlist.Partner, log *slog.Logger) (*follower, error) {
	f := &follower{in: newIntake(p.c, x.Card.Country, p.opt.Actor), log: log, poll: longPoll, every: p.opt.Witness, heard: &p.heard, photo: p.opt.Photo}
	f.dropped = &p.dropped
	h, err := registry.Home.Get(p.c.Registry())
	switch {
	case err == nil && x.Card.SPKI == h.SPKI:
		f.home, f.poll, f.linked, f.record, f.homeTime = true, homePoll, &p.linked, &p.record, p.opt.HomeTime
		f.records, f.news = &p.records, &p.news
		f.beforeHandIn = p.opt.BeforeHandIn
		f.state, f.trail = p.opt.State, p.opt.Trail
		f.c, err = homeClient(&h, &p.opt)
		return f, err
	case err != nil && !errors.Is(err, watchlist.ErrNotFound):
		return nil, err
	}
	border, err := registry.Border.Get(p.c.Registry())
	if err != nil {
		return nil, fmt.Errorf("this country has no keys yet: %w", err)
	}
	f.shown = border.TLSCert
	f.c, err = newClient(x.Card, border, &p.opt)
	return f, err
}

// safely is one round; a panic in it costs no more than the round.
func (p *Puller) safely(ctx context.Context, f *follower) (err error) {
	defer func() {
		if recover() != nil {
			err = &feed.Rejection{Reason: feed.Malformed, Detail: "an answer breaks its reader"}
		}
	}()
	return f.round(ctx)
}

// patience is the longest pause after an error.
func patience(err error) time.Duration {
	switch {
	case feed.ReasonOf(err) != "":
		return lastRefuse
	case unreachable(err):
		return lastReach
	}
	return lastPause
}

func retryAfter(err error) time.Duration {
	if s, ok := errors.AsType[*statusError](err); ok {
		return s.after
	}
	return 0
}

// jitter gives between half of d and d, so that partners don't ask all at once.
func jitter(d time.Duration) time.Duration {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails
	return d/2 + time.Duration(binary.BigEndian.Uint64(b[:])%uint64(d/2+1))
}
