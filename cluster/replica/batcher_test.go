package replica

import (
	"errors"
	"slices"
	"testing"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist/command"
)

// TestGathering: when a group goes, and what happens to a command that is given up.
func TestGathering(t *testing.T) {
	p := &Proposer{slots: make(chan struct{}, 8)}
	add := func(size int) *proposal {
		q := &proposal{encoded: make([]byte, size)}
		must(t, p.enter())
		g := &p.batch
		if len(g.waiting) == 0 {
			g.since = time.Now().Add(time.Hour) // however slow the machine is
		}
		g.waiting, g.bytes = append(g.waiting, q), g.bytes+sizeOf(q)
		return q
	}
	p.batch.timerAt = time.Now() // no timer
	first := add(100)
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{first}) {
		t.Fatalf("the first command waits for others: %v", got)
	}
	second, third := add(100), add(200)
	if got := p.nextBatch(); got != nil {
		t.Fatalf("%d commands went beside others", len(got))
	}
	if !p.cancel(second) || p.cancel(second) || p.cancel(first) {
		t.Error("a command that waits can be taken back, once")
	}
	p.batch.since = time.Now().Add(-maxBatchWait)
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{third}) || p.batch.bytes != 0 {
		t.Fatalf("after a while %v went, %d bytes stay", got, p.batch.bytes)
	}
	fourth, fifth := add(command.MaxGrouped-command.GroupOverhead), add(10)
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{fourth}) {
		t.Fatalf("of more than a group holds %v went", got)
	}
	p.batch.inFlight = 0
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{fifth}) {
		t.Fatalf("the rest: %v", got)
	}
	p.batch.finish(2, time.Hour)
	sixth := add(10)
	if got := p.nextBatch(); got != nil {
		t.Fatalf("%v went before the clients of the last group were back", got)
	}
	seventh := add(10)
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{sixth, seventh}) {
		t.Fatalf("with all clients back %v went", got)
	}
	p.batch.finish(2, 0)
	eighth := add(10)
	if got := p.nextBatch(); !slices.Equal(got, []*proposal{eighth}) {
		t.Fatalf("a client that stayed away held up %v", got)
	}
	p.shut = true
	if err := p.enter(); !errors.Is(err, transport.ErrClosing) {
		t.Error(err)
	}
}
