package request

import (
	"context"
	"errors"
	"runtime"
	"sync/atomic"
	"time"

	"vigie/watchlist"
)

// Work is a kind of costly work. Each kind has seats of its own, so that a search by papers never waits behind photos.
type Work int

// The kinds of work. Those before LongJobs are what an officer waits for.
const (
	PaperSearches Work = iota
	TemplateSearches
	PhotoReadings
	// LongJobs read a file or go through the whole list.
	LongJobs
	SignIns
	workKinds
)

// queueLabels name the kinds of work in the count of refusals.
var queueLabels = [workKinds]string{queueSlots, queueSlots, queuePhotos, queueJobs, queueSignIns}

const (
	// yieldPeriod is how long after a search long jobs and sign-ins leave half of their seats empty.
	yieldPeriod = 5 * time.Second
	// photoPatience is how many times longer photos may wait, because their queue moves slowly on a cheap processor.
	photoPatience = 5
	// These many long jobs of one account, and sign-ins from one address, may wait beyond the timeout.
	jobsDepth, signInsDepth = 4, 32
)

// SchedulerLimits are described in api.Options.
type SchedulerLimits struct {
	MaxMatches, PhotoWorkers, PhotoQueue, PasswordSlots int
	Timeout                                             time.Duration
}

// Scheduler decides when the costly work of requests runs. It is safe for concurrent use.
type Scheduler struct {
	metrics    *Metrics
	queues     [workKinds]*Queue
	lastSearch atomic.Pointer[time.Time]
}

// NewScheduler returns a scheduler for this machine's cores.
func NewScheduler(metrics *Metrics, limits SchedulerLimits) *Scheduler {
	s := &Scheduler{metrics: metrics}
	cores := runtime.GOMAXPROCS(0)
	// More searches by papers at once would only slow each other. The gallery, in contrast, serves many templates in one pass.
	paperSeats := min(2*cores, limits.MaxMatches)
	s.queues = [workKinds]*Queue{
		PaperSearches:    {Seats: paperSeats, Spare: 1, Depth: limits.MaxMatches - paperSeats},
		TemplateSearches: {Seats: limits.MaxMatches, Spare: 1},
		PhotoReadings:    {Seats: limits.PhotoWorkers, Depth: limits.PhotoQueue},
		LongJobs:         {Seats: cores, Spare: 1, Depth: jobsDepth, ShouldYield: s.hasRecentSearch},
		SignIns:          {Seats: limits.PasswordSlots, Depth: signInsDepth, ShouldYield: s.hasRecentSearch},
	}
	for _, q := range s.queues {
		q.Timeout = limits.Timeout
	}
	s.queues[PhotoReadings].Timeout *= photoPatience
	return s
}

func (s *Scheduler) hasRecentSearch() bool {
	last := s.lastSearch.Load()
	return last != nil && time.Since(*last) < yieldPeriod
}

// Run waits for the caller's turn and does the work. Work that can't have its turn is counted and refused.
func (s *Scheduler) Run(ctx context.Context, kind Work, work func() error) error {
	return s.run(ctx, kind, 1, work)
}

// RunJob is Run for a long job with one argument and one result.
func RunJob[In, Out any](ctx context.Context, s *Scheduler, job func(context.Context, In) (Out, error), in In) (out Out, err error) {
	err = s.Run(ctx, LongJobs, func() (err error) {
		out, err = job(ctx, in)
		return err
	})
	return out, err
}

// RunSearch is Run for the search of a probe, whose content decides where it waits.
func (s *Scheduler) RunSearch(ctx context.Context, p *watchlist.Probe, search func() error) error {
	switch {
	case len(p.Photos) > 0:
		return s.run(ctx, PhotoReadings, len(p.Photos), search)
	case len(p.Templates) > 0:
		return s.Run(ctx, TemplateSearches, search)
	}
	return s.Run(ctx, PaperSearches, search)
}

func (s *Scheduler) run(ctx context.Context, kind Work, width int, work func() error) error {
	c := CallOf(ctx)
	ticket := Ticket{Account: c.Caller.ID, IsBulk: c.IsBulk, Width: width}
	if kind == SignIns {
		ticket.Account = c.IP // The wait must not tell whether an account exists.
	}
	if kind < LongJobs && !c.IsBulk {
		s.lastSearch.Store(new(time.Now()))
	}
	release, err := s.queues[kind].Acquire(ctx, ticket)
	if errors.Is(err, ErrBusy) {
		return s.metrics.refuseAsBusy(queueLabels[kind])
	}
	if err != nil {
		return err
	}
	defer release()
	c.admitted = time.Now()
	err = work()
	switch {
	case errors.Is(err, context.Canceled) && ctx.Err() != nil:
		return ctx.Err() // The face engine reports a caller who has left as an overload.
	case errors.Is(err, watchlist.ErrOverloaded):
		return s.metrics.refuseAsBusy(queueGallery)
	}
	return err
}
