package replica

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"vigie/cluster/member/transport"
)

// slowFuture is a request that raft answers when it likes.
type slowFuture chan error

func (f slowFuture) Error() error { return <-f }

func TestAwaitEndsBeforeRaftDoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, asked := &Replica{}, make(slowFuture)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if err := r.Await(ctx, asked); !errors.Is(err, context.Canceled) {
			t.Fatalf("await after its context ended: %v", err)
		}
		begun := time.Now()
		go func() {
			time.Sleep(time.Second)
			asked <- nil
		}()
		if r.DrainAwaits(t.Context()); time.Since(begun) != time.Second {
			t.Errorf("drained after %v, but raft answered after a second", time.Since(begun))
		}
		if err := r.Await(t.Context(), asked); !errors.Is(err, transport.ErrClosing) {
			t.Errorf("await of a closing node: %v", err)
		}
	})
}

func TestAwaitNotAnsweredHoldsNothingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, asked := &Replica{}, make(slowFuture)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		_ = r.Await(ctx, asked)
		begun := time.Now()
		late, done := context.WithTimeout(t.Context(), time.Second)
		defer done()
		if r.DrainAwaits(late); time.Since(begun) != time.Second {
			t.Errorf("waited %v, not the second that was allowed", time.Since(begun))
		}
		asked <- nil
	})
}
