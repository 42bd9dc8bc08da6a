package received_test

import (
	"testing"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist/feed"
)

func TestIsIncomplete(t *testing.T) {
	m, pins, parts := world(t)
	taking, err := take(m, pins, parts[4:5]) // the frame that completes the list
	if err != nil {
		t.Fatal(err)
	}
	type state struct {
		registry.Received
		ratchet feed.Ratchet
		head    feed.Checkpoint
	}
	for name, c := range map[string]struct {
		change func(*state)
		want   bool
	}{
		"the whole list":                   {func(*state) {}, false},
		"a withdrawal before its leaf":     {func(s *state) { s.head.Size, s.head.Live, s.Revoked = s.head.Size+1, s.head.Live-1, 1 }, false},
		"a few changes":                    {func(s *state) { s.head.Size += 3 }, false},
		"the first list":                   {func(s *state) { s.VerifiedAt = 0 }, true},
		"a new record":                     {func(s *state) { s.head.Size, s.head.Live = s.head.Size+1, s.head.Live+1 }, true},
		"a new record and a withdrawal":    {func(s *state) { s.head.Size, s.Revoked = s.head.Size+2, 1 }, true},
		"many changes":                     {func(s *state) { s.head.Size += feed.FrameLeaves + 1 }, true},
		"a new epoch with another history": {func(s *state) { s.ratchet.Skip = true }, true},
		"some buckets of the state":        {func(s *state) { s.ratchet.Unsynced = true }, true},
	} {
		s := state{Received: taking.State, ratchet: taking.Ratchet()}
		s.head, _ = s.ratchet.HeadCheckpoint()
		c.change(&s)
		s.ratchet.Head = s.head.Text()
		if got := received.IsIncomplete(&s.Received, s.ratchet); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
