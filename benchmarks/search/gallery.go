package search

import (
	"fmt"
	"runtime"
	"time"

	"vigie/index/face"
	"vigie/index/face/kernel"
)

// build makes a gallery of the entries on a kernel that searches on so many
// threads, as the product does on a machine with that many cores.
func (d *data) build(set *kernel.Set, threads int) (*face.Gallery, error) {
	before := runtime.GOMAXPROCS(threads) // New looks at it
	g := face.New(d.space, face.Options{Kernel: set})
	runtime.GOMAXPROCS(before)
	if err := g.Rebuild(d.entries(0), 1); err != nil {
		return nil, fmt.Errorf("build a gallery: %w", err)
	}
	settle(g)
	if g.Size() != d.n || g.Skipped() != 0 {
		return nil, fmt.Errorf("build a gallery: %d templates were given, %d are held, %d skipped", d.n, g.Size(), g.Skipped())
	}
	return g, nil
}

// settle waits until the background has merged what it wants to.
func settle(g *face.Gallery) {
	still := 0
	for last := g.Stats(); still < 6; {
		time.Sleep(25 * time.Millisecond)
		now := g.Stats()
		if !g.Merging() && now.Merges == last.Merges && now.Segments == last.Segments {
			still++
		} else {
			still = 0
		}
		last = now
	}
}
