package request

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// trial runs work of one second in a queue, on synctest's clock, and notes who started and who was refused.
type trial struct {
	*Queue
	running          sync.WaitGroup
	noting           sync.Mutex
	started, refused string
}

func (r *trial) send(ctx context.Context, count int, ticket Ticket) {
	for range count {
		r.running.Go(func() {
			release, err := r.Acquire(ctx, ticket)
			if err != nil {
				r.note(&r.refused, ticket)
				return
			}
			defer release()
			r.note(&r.started, ticket)
			time.Sleep(time.Second)
		})
		time.Sleep(time.Millisecond)
	}
}

func (r *trial) note(list *string, ticket Ticket) {
	r.noting.Lock()
	defer r.noting.Unlock()
	if ticket.IsBulk {
		*list += strings.ToUpper(ticket.Account)
	} else {
		*list += ticket.Account
	}
}

func TestTurns(t *testing.T) {
	tickets := map[rune]Ticket{
		'g': {Account: "g"}, 'h': {Account: "h"}, 'o': {Account: "o"}, 'O': {Account: "o", IsBulk: true}, 'w': {Account: "w", Width: 4},
	}
	always := func() bool { return true }
	for name, c := range map[string]struct {
		queue                  *Queue
		sent, started, refused string
		seconds                time.Duration
	}{
		"a lone account gets every seat":     {&Queue{Seats: 3}, "gggggg", "gggggg", "", 2},
		"an officer overtakes a gate":        {&Queue{Seats: 2}, "ggggggo", "ggogggg", "", 4},
		"an officer overtakes two gates":     {&Queue{Seats: 1}, "ggggghho", "gohghggg", "", 8},
		"an officer overtakes his own bulk":  {&Queue{Seats: 1}, "OOOo", "OoOO", "", 4},
		"bulk work does not starve":          {&Queue{Seats: 1}, "ggggggggggOO", "ggggOggggOgg", "", 12},
		"wide work does not starve":          {&Queue{Seats: 2}, "ggggggggw", "gggggwggg", "", 6},
		"a spare seat is for a newcomer":     {&Queue{Seats: 1, Spare: 1}, "ggo", "gog", "", 2},
		"a queue that yields keeps a seat":   {&Queue{Seats: 1, ShouldYield: always}, "gg", "gg", "", 2},
		"a queue that yields fills half":     {&Queue{Seats: 4, ShouldYield: always}, "gggg", "gggg", "", 2},
		"only the cause of a jam is refused": {&Queue{Seats: 1, Depth: 2, Timeout: time.Second / 2}, "gggggo", "gogg", "gg", 4},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c.queue.Timeout = cmp.Or(c.queue.Timeout, MaxWait)
				r, began := &trial{Queue: c.queue}, time.Now()
				for _, account := range c.sent {
					r.send(t.Context(), 1, tickets[account])
				}
				r.running.Wait()
				if took := time.Since(began); r.started != c.started || r.refused != c.refused || took/time.Second != c.seconds {
					t.Errorf("started %q and refused %q in %v", r.started, r.refused, took)
				}
				if r.taken != 0 || len(r.flows) != 0 {
					t.Errorf("%d seats and %d flows are left", r.taken, len(r.flows))
				}
			})
		})
	}
}

func TestWorkOfACallerWhoLeftNeverStarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &trial{Queue: &Queue{Seats: 1, Timeout: MaxWait}}
		ctx, leave := context.WithCancel(t.Context())
		r.send(ctx, 3, Ticket{Account: "g"})
		leave()
		r.running.Wait()
		r.send(ctx, 1, Ticket{Account: "g"})
		r.send(t.Context(), 1, Ticket{Account: "o"})
		r.running.Wait()
		if r.started != "go" {
			t.Errorf("started %q", r.started)
		}
	})
}

func TestNobodyWaitsForEver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q, began := &Queue{Seats: 1, Depth: 1, Timeout: time.Second}, time.Now()
		if _, err := q.Acquire(t.Context(), Ticket{}); err != nil {
			t.Fatal(err)
		}
		if _, err := q.Acquire(t.Context(), Ticket{}); !errors.Is(err, ErrBusy) || time.Since(began) != MaxWait {
			t.Errorf("%v after %v", err, time.Since(began))
		}
	})
}
