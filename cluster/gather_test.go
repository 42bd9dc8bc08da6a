package cluster_test

import (
	"sync"
	"testing"

	"vigie/watchlist/command"
)

// TestConcurrentWritesShareEntries: what comes while others are on their way goes with the next
// entry of the log, each command with an outcome of its own; one client alone does not
// wait for others.
func TestConcurrentWritesShareEntries(t *testing.T) {
	t.Parallel()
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
