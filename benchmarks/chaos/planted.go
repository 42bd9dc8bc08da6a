package chaos

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// hunts are those of cluster/planted's bugs that show under this package's clients, with the fault
// that brings each out and how many rounds of it are made. The others need withdrawals, batches,
// snapshots or linearizable reads, which node/sim has.
var hunts = []struct {
	bug, fault string
	rounds     int
}{
	{"no-fsync", "power_cut", 3},
	{"no-dedup", "kill_leader", 25},
}

// Hunt runs a cluster with each planted bug and counts those in PlantedBugsCaught for which the
// checks of Run find something: a harness that never failed proves nothing. Options.Binary was
// built with the tag plantedbugs; Rounds is not used.
func Hunt(ctx context.Context, opt Options) (*Result, error) {
	found := NewResult(opt.Seed)
	for _, h := range hunts {
		one := opt
		one.Dir, one.Rounds, one.only, one.Say = filepath.Join(opt.Dir, h.bug), h.rounds, h.fault, nil
		one.Binary = one.Dir + ".sh" // the nodes get no variable of this name from their parent
		script := fmt.Sprintf("#!/bin/sh\nVIGIE_PLANTED_BUG=%s exec '%s' \"$@\"\n", h.bug, opt.Binary)
		if err := os.WriteFile(one.Binary, []byte(script), 0o700); err != nil {
			return nil, fmt.Errorf("planting %s: %w", h.bug, err)
		}
		begin := time.Now()
		res, err := Run(ctx, one)
		caught := res != nil && res.Failed()
		if err != nil && !caught {
			return nil, fmt.Errorf("with %s planted: %w", h.bug, err)
		}
		found.PlantedBugs++
		if caught {
			found.PlantedBugsCaught++
		}
		if opt.Say != nil {
			opt.Say(fmt.Sprintf("planted %s: caught %v after %v (%d lost, %d twice, %d folders damaged)", h.bug, caught, time.Since(begin).Round(time.Second), res.AckedLost, res.Violations, res.Damaged))
		}
	}
	return found, nil
}
