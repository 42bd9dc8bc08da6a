package search

import (
	"context"
	"fmt"
	"runtime"
	"time"

	"vigie/index/face"
	"vigie/index/face/kernel"
	"vigie/models"
	"vigie/watchlist"
)

// The names of the contenders.
const (
	oursName = "gallery"
	// unboundedName is the gallery's search for the nearest, without the least score that the matcher gives it.
	unboundedName = "gallery, no least score"
	faissName     = "FAISS flat (AVX2)"
	blasName      = "OpenBLAS"
)

// nearestCount is how many faces a contender looks for if the matcher does not say.
const nearestCount = 10

// compare runs one contest on one core. The gallery answers all that the matcher asks for a face, with each
// kernel that this processor runs. The peer makes one scan.
func (b *bench) compare(ctx context.Context, name string, cal *models.Calibration, t *truth) error {
	d := t.d
	var galleries []*face.Gallery
	for _, set := range kernel.Available() {
		before := resident()
		g, err := d.build(set)
		if err != nil {
			return err
		}
		defer g.Close()
		if galleries = append(galleries, g); len(galleries) == 1 && d.n == b.Large {
			b.report.Memory = append(b.report.Memory, Memory{d.label, g.Stats().HotBytes, (resident() - before) / d.n})
		}
	}
	asked, err := recordSearches(ctx, galleries[0], cal, d)
	if err != nil {
		return err
	}
	sides := []side{{oursName, b.askGallery(galleries[0], t, asked)}}
	for i, set := range kernel.Available()[1:] {
		sides = append(sides, side{oursName + " " + set.Name(), b.askGallery(galleries[i+1], t, asked)})
	}
	sides = append(sides, side{unboundedName, b.askGallery(galleries[0], t, d.listUnbounded())})
	if b.peers != nil {
		if err := b.peers.load(d); err != nil {
			return err
		}
		sides = append(sides, side{b.peers.name, b.peers.ask(t)})
	}
	millis, err := contest(ctx, b.Passes, len(asked), sides)
	for i, ms := range millis {
		b.report.Rows = append(b.report.Rows, Row{name, sides[i].name, ms})
		b.Progress(fmt.Sprintf("        %-32s %-24s %8.2f ms", name, sides[i].name, ms))
	}
	return err
}

// build makes a gallery of the entries on a kernel. It searches on one thread, as the product does on a machine with one core.
func (d *data) build(set *kernel.Set) (*face.Gallery, error) {
	before := runtime.GOMAXPROCS(1) // New looks at it
	g := face.New(d.space, face.Options{Kernel: set})
	runtime.GOMAXPROCS(before)
	if err := g.Rebuild(d.entries(), 1); err != nil {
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

// listUnbounded returns one search for each probe, with no least score.
func (d *data) listUnbounded() (searches [][]watchlist.FaceQuery) {
	for _, template := range d.queries.templates {
		searches = append(searches, []watchlist.FaceQuery{{Template: template, Model: d.space.Model(), K: nearestCount, MinScore: -1e30}})
	}
	return searches
}

// askGallery returns a pass that makes each probe's searches through the gallery's public Search. Every answer is compared with the
// brute force.
func (b *bench) askGallery(g *face.Gallery, t *truth, searches [][]watchlist.FaceQuery) pass {
	return func(ctx context.Context, queries int) (time.Duration, error) {
		var got []answer
		start := time.Now()
		for probe, list := range searches[:queries] {
			for _, q := range list {
				matches, more, err := g.Search(ctx, q, nil)
				if err != nil {
					return 0, fmt.Errorf("search: %w", err)
				}
				got = append(got, answer{probe: probe, k: q.K, low: q.MinScore, matches: matches, more: more})
			}
		}
		took := time.Since(start)
		wrong, err := t.differences(got)
		b.report.Answers += len(got)
		b.report.Differences += wrong
		return took, err
	}
}
