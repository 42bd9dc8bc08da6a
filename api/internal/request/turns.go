package request

import (
	"context"
	"errors"
	"iter"
	"time"

	"vigie/watchlist"
)

const (
	// turnLength is how long a stream works before the next one has its seat.
	turnLength = 2 * time.Millisecond
	// restFactor is how many times as long a stream then rests while officers search.
	restFactor = 3
)

// Stream is a long job that takes many short turns, such as an export. It is never refused, since a part of its answer may be sent
// already. One goroutine uses it.
type Stream struct {
	scheduler *Scheduler
	// release is nil while the stream has no seat.
	release func()
	began   time.Time
	// worked is the time in a seat since the last rest.
	worked time.Duration
}

// NewStream returns a stream that has no seat yet.
func (s *Scheduler) NewStream() *Stream { return &Stream{scheduler: s} }

// Pace returns entries that are read, and used by the caller, in the stream's turns.
func (s *Stream) Pace(ctx context.Context, entries iter.Seq2[*watchlist.Entry, error]) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		defer s.Leave()
		for e, err := range entries {
			if err == nil {
				err = s.takeTurn(ctx)
			}
			if !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// Leave gives the seat back until the next entry. Call it before waiting for the network, so that a slow link holds nobody up.
func (s *Stream) Leave() {
	if s.release == nil {
		return
	}
	if s.worked += time.Since(s.began); s.worked >= turnLength {
		if s.scheduler.hasRecentSearch() {
			time.Sleep(restFactor * s.worked) // It rests in the seat, or the next stream would take the processor.
		}
		s.worked = 0
	}
	s.release()
	s.release = nil
}

func (s *Stream) takeTurn(ctx context.Context) (err error) {
	if s.worked+time.Since(s.began) >= turnLength {
		s.Leave()
	}
	for s.release == nil && (err == nil || errors.Is(err, ErrBusy)) {
		s.release, err = s.scheduler.queues[LongJobs].Acquire(ctx, Ticket{Account: CallOf(ctx).Caller.ID, IsBulk: true})
		s.began = time.Now()
	}
	return err
}
