package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// maxResetDelay is how far the leader's clock may be past the time of a ClockReset, in milliseconds. It is part of the replicated
// behaviour.
const maxResetDelay = 10 * 60 * 1000

// resetClock sets the cluster's time back, together with the stamps that lie in the false future.
func (s *step) resetClock(c command.ClockReset) (command.Result, error) {
	switch {
	case c.To <= 0:
		return invalid("/to", "required", "the true time")
	case s.env.Time-c.To > maxResetDelay:
		return refused(command.Conflict) // This leader's next command would carry the time ahead again.
	case s.clock-c.To <= maxResetDelay:
		return command.Result{Code: command.OK}, nil
	}
	s.clock, s.now, s.received = c.To, c.To, true
	ends, err := s.tx.Redate(c.To, IdemWindow)
	if err != nil {
		return command.Result{}, err
	}
	for _, d := range ends {
		if err := s.queue(d.At, d.Bucket, d.Key); err != nil {
			return command.Result{}, err
		}
	}
	return s.redateFeeds()
}

// redateFeeds opens another epoch, because recipients take an earlier time within one epoch for a replay. The epoch keeps every leaf,
// so nobody hands anything back, and its first walk publishes again what had ended by the wrong time.
func (s *step) redateFeeds() (command.Result, error) {
	var epoch uint64
	for _, f := range s.feeds {
		f.Issued, f.Began, f.KeyedAt, f.BodiesAt = min(f.Issued, s.now), min(f.Began, s.now), min(f.KeyedAt, s.now), min(f.BodiesAt, s.now)
		if f.Cosigned != nil {
			cosigned := *f.Cosigned
			cosigned.At = min(cosigned.At, s.now)
			f.Cosigned = &cosigned
		}
		epoch, f.changed = max(epoch, f.Epoch), true
	}
	// A restore has just opened an epoch in which nothing is signed yet.
	if !slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return f.publisher != nil }) {
		return command.Result{Code: command.OK}, nil
	}
	if border, found, err := optional(registry.Border.Get(s.tx)); err != nil {
		return command.Result{}, err
	} else if found {
		epoch = border.Epoch
	}
	return s.borderEpoch(command.BorderEpoch{IfEpoch: epoch})
}
