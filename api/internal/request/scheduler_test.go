package request

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/node/account"
	"vigie/watchlist"
)

func newTestScheduler(t *testing.T) *Scheduler {
	metrics, err := NewMetrics(prometheus.NewRegistry())
	if err != nil {
		t.Fatal(err)
	}
	return NewScheduler(metrics, SchedulerLimits{MaxMatches: 1, PhotoWorkers: 1, PasswordSlots: 2, Timeout: time.Minute})
}

// timeAnswer returns how long the padded answer to work of a given length takes, on synctest's clock.
func timeAnswer(t *testing.T, s *Scheduler, kind Work, length time.Duration) time.Duration {
	c := newCall(nil, "")
	c.PadLatency = true
	ctx := WithCall(t.Context(), c)
	err := s.Run(ctx, kind, func() error {
		time.Sleep(length)
		return nil
	})
	if err != nil {
		t.Error(err)
	}
	PadLatency(ctx, c)
	return time.Since(c.arrived)
}

func TestNoWaitExposesTheCostOfADiscreetLead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestScheduler(t)
		for _, kind := range []Work{PaperSearches, TemplateSearches, PhotoReadings} {
			for wait := time.Millisecond; wait <= LatencyStep; wait += time.Millisecond {
				timeBehindOther := func(length time.Duration) time.Duration {
					var other sync.WaitGroup
					defer other.Wait()
					other.Go(func() { timeAnswer(t, s, kind, wait) })
					synctest.Wait()
					return timeAnswer(t, s, kind, length)
				}
				if without, with := timeBehindOther(3*time.Millisecond), timeBehindOther(4*time.Millisecond); without != with {
					t.Errorf("work %d after a wait of %v: %v without the lead, %v with it", kind, wait, without, with)
				}
			}
		}
	})
}

func TestSignInsGiveWayToSearches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestScheduler(t)
		timeAnswer(t, s, PaperSearches, 0)
		for _, want := range []time.Duration{2 * time.Second, time.Second} {
			began := time.Now()
			var both sync.WaitGroup
			for range 2 {
				both.Go(func() { timeAnswer(t, s, SignIns, time.Second) })
			}
			both.Wait()
			if took := time.Since(began).Truncate(time.Second); took != want {
				t.Errorf("two sign-ins took %v, want %v", took, want)
			}
			time.Sleep(yieldPeriod)
		}
	})
}

func TestLeavingHidesNoWrongPassword(t *testing.T) {
	ctx, leave := context.WithCancel(WithCall(t.Context(), newCall(nil, "")))
	defer leave()
	err := newTestScheduler(t).Run(ctx, SignIns, func() error {
		leave()
		return account.ErrPassword
	})
	if !errors.Is(err, account.ErrPassword) {
		t.Errorf("the attempt would be audited as %v", err)
	}
}

func TestAStreamWaitsForItsTurnAndRestsBesideSearches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestScheduler(t)
		s.queues[LongJobs].Seats, s.queues[LongJobs].Spare = 1, 0
		const count, work = 10, 10 * turnLength
		entries := func(yield func(*watchlist.Entry, error) bool) {
			for i := 0; i < count && yield(nil, nil); i++ {
			}
		}
		expect := func(what string, want time.Duration) {
			began := time.Now()
			for _, err := range s.NewStream().Pace(WithCall(t.Context(), newCall(nil, "")), entries) {
				if time.Sleep(turnLength); err != nil {
					t.Fatalf("%s: %v", what, err)
				}
			}
			if took := time.Since(began); took != want {
				t.Errorf("%s: it takes %v, want %v", what, took, want)
			}
		}
		expect("alone", work)
		timeAnswer(t, s, PaperSearches, 0)
		expect("after a search", (1+restFactor)*work)
		var job sync.WaitGroup
		defer job.Wait()
		job.Go(func() { timeAnswer(t, s, LongJobs, time.Hour) })
		synctest.Wait()
		expect("behind a long job", time.Hour+work)
	})
}
