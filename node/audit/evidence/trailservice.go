package evidence

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/seam"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
)

const (
	pathBatch = "/v1/trail"
	pathFlush = "/v1/trail-flush"
	// relayEvery is how long ordinary events wait for more before they go to the voters. Those of a hit go at once.
	relayEvery = 2 * time.Second
	// reviewEvery is how often the voters are asked again what they hold, and advances are settled.
	reviewEvery    = time.Hour
	batchTimeout   = time.Minute
	catchUpTimeout = 3 * time.Second
)

// OwnLog is a log that this machine has written, or has taken over by a restore.
type OwnLog struct {
	Node watchlist.NodeID
	Log  *audit.Log
}

// Trails exchanges audit logs with the other members. Set every exported field and call Register; it is then safe for concurrent use.
type Trails struct {
	*TrailStore
	Self watchlist.NodeID
	// Own begins with the log that is written.
	Own []OwnLog
	// Uplink sends Own to the home, if this node is an edge post.
	Uplink *Uplink
	Net    seam.Callers
	// Others lists the members except this node, and Reachable reports whether one answered the last poll.
	Others     func() []watchlist.Member
	Reachable  func(watchlist.NodeID) bool
	NameMember func(watchlist.NodeID) string
	// SpareBytes is the free disk space beyond what the list and this node's own logs need.
	SpareBytes func() int64
	OpenCase   func(context.Context, watchlist.Case) error
	Now        func() time.Time
	// ScrubEvery is that of cluster.Config.
	ScrubEvery time.Duration

	sources      sync.Map // of *sourceState
	relays       sync.Map // of *relay
	news         chan struct{}
	contradicted map[*TrailCopy]bool
}

// relay sends to one voter.
type relay struct {
	// turn is held while a round is sent, and guards cursors and size.
	turn    chan struct{}
	cursors map[*audit.Log]*cursor
	size    batchSize
	// isStale has the next round ask what the voter holds. isGreeted tells that the voter knows of this node's start.
	isStale, isGreeted atomic.Bool
	isRunning          atomic.Bool
	wake               chan struct{}
}

// flushRequest asks a member to send all that a voter lacks.
type flushRequest struct {
	To watchlist.NodeID `cbor:"1,keyasint"`
	// HasStarted tells that the voter may have lost copies since it last answered.
	HasStarted bool `cbor:"2,keyasint,omitempty"`
}

// Register completes s, and adds its routes to the control plane.
func (s *Trails) Register(control *http.ServeMux) {
	s.news, s.contradicted = make(chan struct{}, 1), map[*TrailCopy]bool{}
	transport.Handle(control, pathBatch, s.receive)
	transport.Handle(control, pathRepair, s.serveRepair)
	s.Uplink.Init(s.Own, s.reportGaps)
	transport.Handle(control, pathFlush, func(ctx context.Context, in flushRequest) (bool, error) {
		if !s.isOtherVoter(in.To) {
			return false, nil
		}
		r := s.findRelay(in.To)
		if in.HasStarted {
			r.isStale.Store(true)
		}
		return true, s.flush(ctx, in.To, r)
	})
}

// NoteHit sends this node's events at once, to the voters or to its home.
func (s *Trails) NoteHit() {
	s.Hurry()
	s.Uplink.hurry()
}

// Hurry sends to the voters without waiting for more events.
func (s *Trails) Hurry() { wait.Wake(s.news) }

func (s *Trails) isOtherVoter(id watchlist.NodeID) bool {
	return watchlist.FindOrZero(s.Others(), func(m watchlist.Member) bool { return m.ID == id }).Role == watchlist.NodeVoter
}

func (s *Trails) findRelay(id watchlist.NodeID) *relay {
	r, ok := s.relays.Load(id)
	if !ok {
		r, _ = s.relays.LoadOrStore(id,
			&relay{turn: make(chan struct{}, 1), wake: make(chan struct{}, 1), cursors: map[*audit.Log]*cursor{}})
	}
	return r.(*relay)
}

// Run keeps the voters supplied, and the logs on this node whole, until ctx ends.
func (s *Trails) Run(ctx context.Context) {
	var relays sync.WaitGroup
	defer relays.Wait()
	relays.Go(func() { s.keepScrubbing(ctx) })
	relays.Go(func() { s.keepMending(ctx) })
	review := time.NewTicker(reviewEvery)
	defer review.Stop()
	for {
		isReview := false
		select {
		case <-ctx.Done():
			return
		case <-s.news:
		case <-wait.NextBeat(relayEvery):
		case <-review.C:
			isReview = true
			if err := s.settleAdvances(ctx); err != nil {
				s.Log.Warn("audit events that were sent ahead could not be compared with their log", "error", err)
			}
		}
		for _, m := range s.Others() {
			r := s.findRelay(m.ID)
			r.isStale.CompareAndSwap(false, isReview)
			if m.Role == watchlist.NodeVoter && !r.isRunning.Swap(true) {
				relays.Go(func() { s.supplyVoter(ctx, m.ID, r) })
			}
			wait.Wake(r.wake)
		}
	}
}

func (s *Trails) supplyVoter(ctx context.Context, id watchlist.NodeID, r *relay) {
	defer r.isRunning.Store(false)
	for hasFailed := false; ; {
		if !wait.Until(ctx, r.wake) {
			return
		}
		if !s.isOtherVoter(id) {
			return
		}
		err := s.flush(ctx, id, r)
		if err == nil {
			hasFailed = false
			if !r.isGreeted.Load() {
				s.askFlush(ctx, id)
			}
			continue
		}
		if errors.Is(err, transport.ErrRefused) && !hasFailed {
			hasFailed = true
			s.Log.Warn("a voter takes no copies of the audit logs; it is tried again", "member", string(id), "error", err)
		}
		transport.Pause(ctx, relayEvery)
	}
}

// flush sends a voter what it lacks. It rests between rounds, to leave the link to raft.
func (s *Trails) flush(ctx context.Context, id watchlist.NodeID, r *relay) error {
	for isFirst := true; ; isFirst = false {
		select {
		case r.turn <- struct{}{}:
		case <-ctx.Done():
			return ctx.Err()
		}
		began := time.Now()
		hasMore, err := s.sendRound(ctx, id, r, isFirst)
		<-r.turn
		if !hasMore {
			return err
		}
		transport.Pause(ctx, time.Since(began)/2)
	}
}

// sendRound sends one batch of each log, so that a long backlog holds no other log back. Nor does a log that fails.
func (s *Trails) sendRound(ctx context.Context, id watchlist.NodeID, r *relay, isFirst bool) (hasMore bool, failed error) {
	if r.isStale.Swap(false) {
		clear(r.cursors)
	}
	send := func(log *audit.Log, d delivery, isAdvance bool) {
		if r.cursors[log] == nil {
			r.cursors[log] = &cursor{log: log}
		}
		c := r.cursors[log]
		if c.isDone() || errors.As(failed, new(*transport.CallError)) {
			return
		}
		if isFirst && d.Branch != "" {
			c.forget() // The voter may have got these events from somebody else.
		}
		isLast := false
		err := r.size.sendBatch(c, func(b TrailBatch) (receipt TrailReceipt, err error) {
			ctx, cancel := context.WithTimeout(ctx, batchTimeout)
			defer cancel()
			d.Batch, d.Batch.IsAdvance = b, isAdvance
			err = transport.Post(ctx, s.Net.Client(), id, pathBatch, d, &receipt)
			isLast = receipt.IsTaken && b.Rest == 0
			return receipt, err
		})
		if err == nil && !isLast {
			hasMore = true
		}
		failed = errors.Join(failed, err)
	}
	for _, own := range s.Own {
		send(own.Log, delivery{Source: own.Node}, false)
	}
	for _, c := range s.List() {
		send(c.Log, delivery{Source: c.Source, Branch: c.Branch, CurrentAt: s.FindCurrentAt(c.Source)}, c.IsAdvance())
	}
	return hasMore, failed
}

// CatchUp has the reachable members send what this node lacks, and reports whether they all did in time. They send only to a voter.
func (s *Trails) CatchUp(ctx context.Context) bool {
	var asking sync.WaitGroup
	var isBehind atomic.Bool
	for _, m := range s.Others() {
		if s.Reachable(m.ID) {
			asking.Go(func() { isBehind.CompareAndSwap(false, !s.askFlush(ctx, m.ID)) })
		}
	}
	asking.Wait()
	return !isBehind.Load()
}

func (s *Trails) askFlush(ctx context.Context, id watchlist.NodeID) (isDone bool) {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	r := s.findRelay(id)
	err := transport.Post(ctx, s.Net.Client(), id, pathFlush, flushRequest{To: s.Self, HasStarted: !r.isGreeted.Load()}, &isDone)
	if call, ok := errors.AsType[*transport.CallError](err); ok && call.Unsent {
		return true // The member is not reachable after all.
	}
	r.isGreeted.Store(true)
	return err == nil && isDone
}
