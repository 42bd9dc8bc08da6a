package clock

import (
	"errors"
	"testing"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

const day = 24 * time.Hour

func TestClockGuard(t *testing.T) {
	base := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	at := func(d time.Duration) int64 { return base.Add(d).UnixMilli() }
	year := 365 * day
	for name, c := range map[string]struct {
		own, last time.Duration // past base
		others    []time.Duration
		refused   bool
		offset    time.Duration
	}{
		"alone":                 {own: time.Hour},
		"alone, clock set back": {own: -time.Hour},
		"two agree":             {others: []time.Duration{0, time.Minute}, own: 2 * time.Minute, offset: time.Minute},
		"far ahead of two": {
			others: []time.Duration{0, time.Minute}, own: 80 * year, refused: true,
			offset: 80*year - time.Minute,
		},
		"one hour behind two":                {others: []time.Duration{time.Hour, time.Hour}, own: 0, refused: true, offset: -time.Hour},
		"ahead of the only other":            {others: []time.Duration{0}, own: time.Hour, refused: true, offset: time.Hour},
		"behind the only other":              {others: []time.Duration{time.Hour}, own: 0},
		"the only other has a dead battery":  {others: []time.Duration{-56 * year}, own: time.Minute},
		"one of two has a dead battery":      {others: []time.Duration{-56 * year, 0}, own: time.Minute, offset: time.Minute},
		"one of two far ahead":               {others: []time.Duration{80 * year, 0}, own: time.Minute},
		"own battery dead, others right":     {others: []time.Duration{0, 0}, own: -56 * year, refused: true, offset: -56 * year},
		"a weekend's pause, others agree":    {others: []time.Duration{20 * day, 20 * day}, own: 20 * day},
		"own battery dead and alone: stands": {own: -56 * year},
	} {
		t.Run(name, func(t *testing.T) {
			g := &clockGuard{now: func() time.Time { return base.Add(c.own) }, peers: func() (out []int64) {
				for _, o := range c.others {
					out = append(out, at(o))
				}
				return out
			}}
			off, err := g.judge(at(c.last))
			if errors.Is(err, transport.ErrClock) != c.refused || errors.Is(err, watchlist.ErrNoLeader) != c.refused {
				t.Errorf("judge: %v, want refused %v", err, c.refused)
			}
			if off != c.offset {
				t.Errorf("offset %s, want %s", off, c.offset)
			}
			if _, err := g.stamp(at(c.last)); (err != nil) != c.refused {
				t.Errorf("stamp: %v, want refused %v", err, c.refused)
			}
		})
	}
}
