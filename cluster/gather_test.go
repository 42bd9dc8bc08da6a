package cluster

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist/command"
)

// TestWritesShareEntries: what comes while others are on their way goes with the next
// entry of the log, each command with an outcome of its own; one client alone does not
// wait for others.
func TestWritesShareEntries(t *testing.T) {
	c := newCluster(t, 3, nil)
	n := c.leader()
	n.mustPut(0)
	const clients, each = 32, 8
	var mu sync.Mutex
	indexes := map[uint64]int{}
	refused := 0
	var wg sync.WaitGroup
	for i := range clients {
		wg.Go(func() {
			for k := range each {
				// Every other command is refused: its entry is there.
				id := 1 + i*each + k/2*2
				r, err := n.do("tester", command.EntryPut{Op: command.OpCreate, Entry: testEntry(id)})
				if want := map[bool]command.Code{true: command.OK, false: command.Exists}[k%2 == 0]; err != nil || r.Code != want || r.Entry != testEntry(id).ID {
					t.Errorf("entry %d: %s for %s, %v", id, r.Code, r.Entry, err)
				}
				mu.Lock()
				indexes[r.Index]++
				if r.Code == command.Exists {
					refused++
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	if len(indexes) > clients*each/2 || refused != clients*each/2 {
		t.Errorf("%d writes in %d entries of the log, %d refused", clients*each, len(indexes), refused)
	}
	c.sameState()
}

// TestGathering: when a group goes, and what happens to a command that is given up.
func TestGathering(t *testing.T) {
	p := &proposer{slots: make(chan struct{}, 8)}
	add := func(size int) *proposal {
		q := &proposal{encoded: make([]byte, size)}
		if err := p.enter(); err != nil {
			t.Fatal(err)
		}
		g := &p.gather
		if len(g.waiting) == 0 {
			g.since = time.Now().Add(time.Hour) // however slow the machine is
		}
		g.waiting, g.bytes = append(g.waiting, q), g.bytes+sizeOf(q)
		return q
	}
	p.gather.back = time.Now() // no timer
	first := add(100)
	if got := p.due(); !slices.Equal(got, []*proposal{first}) {
		t.Fatalf("the first command waits for others: %v", got)
	}
	second, third := add(100), add(200)
	if got := p.due(); got != nil {
		t.Fatalf("%d commands went beside others", len(got))
	}
	if !p.takeBack(second) || p.takeBack(second) || p.takeBack(first) {
		t.Error("a command that waits can be taken back, once")
	}
	p.gather.since = time.Now().Add(-gatherFor)
	if got := p.due(); !slices.Equal(got, []*proposal{third}) || p.gather.bytes != 0 {
		t.Fatalf("after a while %v went, %d bytes stay", got, p.gather.bytes)
	}
	fourth, fifth := add(command.MaxGrouped-command.GroupOverhead), add(10)
	if got := p.due(); !slices.Equal(got, []*proposal{fourth}) {
		t.Fatalf("of more than a group holds %v went", got)
	}
	p.gather.flying = 0
	if got := p.due(); !slices.Equal(got, []*proposal{fifth}) {
		t.Fatalf("the rest: %v", got)
	}
	p.gather.landed(2, time.Hour)
	sixth := add(10)
	if got := p.due(); got != nil {
		t.Fatalf("%v went before the clients of the last group were back", got)
	}
	seventh := add(10)
	if got := p.due(); !slices.Equal(got, []*proposal{sixth, seventh}) {
		t.Fatalf("with all clients back %v went", got)
	}
	p.gather.landed(2, 0)
	eighth := add(10)
	if got := p.due(); !slices.Equal(got, []*proposal{eighth}) {
		t.Fatalf("a client that stayed away held up %v", got)
	}
	p.shut = true
	if err := p.enter(); !errors.Is(err, rpc.ErrClosing) {
		t.Error(err)
	}
}
