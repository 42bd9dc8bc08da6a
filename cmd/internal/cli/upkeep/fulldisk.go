package upkeep

import (
	"sync"
	"time"

	"vigie/cluster/store/disk"
	"vigie/cmd/internal/cli"
)

// warnOfFullDisk says so if the disk of a data folder fills up before stop is called. A command that applies the log of a
// stopped node waits for room then, and would seem to hang.
func warnOfFullDisk(env *cli.Env, dir string) (stop func()) {
	done := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(time.Second):
			}
			if err := disk.CheckRoom(dir); err != nil {
				env.Note("warning: %v. Make room there; the command goes on by itself", err)
				return
			}
		}
	})
	return func() { close(done); wg.Wait() }
}
