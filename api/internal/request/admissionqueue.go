package request

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"vigie/watchlist"
)

// ErrBusy is the refusal of work that found no seat in time, or of a body that found no room.
var ErrBusy = errors.New("the node is busy")

const (
	// MaxWait is the longest wait for a seat, unless a queue's Timeout is longer.
	MaxWait = 30 * time.Second
	// bulkCost is how many turns each other account gets for one turn of bulk work.
	bulkCost = 4
)

// Ticket describes work that asks for seats.
type Ticket struct {
	Account string
	// IsBulk marks a step of a long job. It waits apart from the account's other work, and gets fewer turns.
	IsBulk bool
	// Width is how many seats the work can use at once, such as one for each photo. 0 counts as 1.
	Width int
}

func (t Ticket) countTurns() int64 {
	if t.IsBulk {
		return int64(t.Width) * bulkCost
	}
	return int64(t.Width)
}

// Queue lets accounts take turns at a number of seats, by self-clocked fair queueing. A lone account gets all Seats. It is safe for
// concurrent use once its exported fields are set.
type Queue struct {
	Seats int
	// Spare seats are only for accounts that hold none, which then need not wait for the end of another's long work.
	Spare int
	// Work is refused after Timeout unless it is among the first Depth of its own account, so only the cause of a jam is refused.
	Timeout time.Duration
	Depth   int
	// ShouldYield, if set, reports whether more urgent work needs the processor. The queue then fills only half of its Seats.
	ShouldYield func() bool

	mu    sync.Mutex // guards the rest
	flows map[flowKey]*flow
	taken int
	// turn is the virtual time: the latest turn that was served.
	turn int64
}

type flowKey struct {
	account string
	isBulk  bool
}

// flow is the running and waiting work of one account.
type flow struct {
	key     flowKey
	taken   int
	waiting []*waiter
	// due is the turn of the first waiter.
	due int64
}

type waiter struct {
	Ticket
	seats    int
	admitted chan struct{}
}

// Acquire waits for seats, and returns the function that gives them back. It fails with ErrBusy or with the context's error.
func (q *Queue) Acquire(ctx context.Context, t Ticket) (release func(), err error) {
	t.Width = max(t.Width, 1)
	w := &waiter{Ticket: t, seats: min(t.Width, q.Seats), admitted: make(chan struct{})}
	f := q.enqueue(w)
	err = w.wait(ctx, q.Timeout)
	if errors.Is(err, ErrBusy) && q.findPosition(f, w) < q.Depth {
		err = w.wait(ctx, MaxWait-q.Timeout)
	}
	if err != nil {
		q.leave(f, w)
		return nil, err
	}
	return func() { q.leave(f, w) }, nil
}

func (w *waiter) wait(ctx context.Context, timeout time.Duration) error {
	select {
	case <-w.admitted:
	case <-ctx.Done():
	case <-time.After(timeout):
		return ErrBusy
	}
	return ctx.Err()
}

func (q *Queue) enqueue(w *waiter) *flow {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.flows == nil {
		q.flows = map[flowKey]*flow{}
	}
	key := flowKey{w.Account, w.IsBulk}
	f := watchlist.GetOrMake(q.flows, key, func() *flow { return &flow{key: key} })
	if len(f.waiting) == 0 {
		f.due = q.turn + w.countTurns()
	}
	f.waiting = append(f.waiting, w)
	q.dispatch()
	return f
}

// findPosition returns how many of its flow wait ahead of w, or -1 once it has its seats.
func (q *Queue) findPosition(f *flow, w *waiter) int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.Index(f.waiting, w)
}

// leave removes work that waits or runs.
func (q *Queue) leave(f *flow, w *waiter) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if i := slices.Index(f.waiting, w); i >= 0 {
		f.waiting = slices.Delete(f.waiting, i, i+1)
	} else {
		f.taken -= w.seats
		q.taken -= w.seats
	}
	if f.taken == 0 && len(f.waiting) == 0 {
		delete(q.flows, f.key)
	}
	q.dispatch()
}

// dispatch hands out the free seats. The caller holds mu.
func (q *Queue) dispatch() {
	seats := q.Seats
	if q.ShouldYield != nil && q.ShouldYield() {
		seats = max(seats/2, 1)
	}
	q.fillSeats(seats, func(*flow) bool { return true })
	if q.Spare > 0 {
		q.fillSeats(seats+q.Spare, func(f *flow) bool { return f.taken == 0 })
	}
}

// fillSeats admits the eligible flows in turn. It stops at work that does not fit, so that wide work is not overtaken for ever.
func (q *Queue) fillSeats(seats int, isEligible func(*flow) bool) {
	for q.taken < seats {
		f := q.findNext(isEligible)
		if f == nil || q.taken+min(f.waiting[0].seats, seats) > seats {
			return
		}
		w := f.waiting[0]
		f.waiting = slices.Delete(f.waiting, 0, 1)
		f.taken += w.seats
		q.taken += w.seats
		q.turn = max(q.turn, f.due)
		if len(f.waiting) > 0 {
			f.due = q.turn + f.waiting[0].countTurns()
		}
		close(w.admitted)
	}
}

// findNext returns the flow with the earliest turn, or nil. Within a turn, the account that asks for less goes first.
func (q *Queue) findNext(isEligible func(*flow) bool) (next *flow) {
	for _, f := range q.flows {
		if len(f.waiting) == 0 || !isEligible(f) {
			continue
		}
		if next == nil || f.due < next.due || f.due == next.due && len(f.waiting) < len(next.waiting) {
			next = f
		}
	}
	return next
}
