package search

import (
	"context"
	"fmt"
	"time"

	"vigie/index/face"
	"vigie/index/face/kernel"
	"vigie/models"
	"vigie/watchlist"
)

// kinds are the kinds of queries.
var kinds = [2]string{"hit", "miss"}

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

// compare runs one contest on one core for each kind of query. The gallery answers all that the matcher asks for a face, with each
// kernel that this processor runs. The peer makes one scan.
func (b *bench) compare(ctx context.Context, name string, cal *models.Calibration, t *truth) error {
	d := t.d
	var galleries []*face.Gallery
	for _, set := range kernel.Available() {
		before := resident()
		g, err := d.build(set, 1)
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
	if b.peers != nil {
		if err := b.peers.load(d); err != nil {
			return err
		}
	}
	for _, kind := range kinds {
		sides := []side{{oursName, b.askGallery(galleries[0], t, kind, asked[kind])}}
		for i, set := range kernel.Available()[1:] {
			sides = append(sides, side{oursName + " " + set.Name(), b.askGallery(galleries[i+1], t, kind, asked[kind])})
		}
		sides = append(sides, side{unboundedName, b.askGallery(galleries[0], t, kind, d.listUnbounded(kind))})
		if b.peers != nil {
			sides = append(sides, side{b.peers.name, b.peers.ask(t, kind)})
		}
		millis, err := contest(ctx, b.Passes, len(asked[kind]), sides)
		if err != nil {
			return err
		}
		for i, s := range sides {
			b.report.Rows = append(b.report.Rows, Row{name, kind, s.name, millis[i]})
			b.Progress(fmt.Sprintf("        %-32s %-4s %-24s %8.2f ms", name, kind, s.name, millis[i]))
		}
	}
	return nil
}

// listUnbounded returns one search for each probe of a kind, with no least score.
func (d *data) listUnbounded(kind string) (searches [][]watchlist.FaceQuery) {
	for _, template := range d.queries[kind].templates {
		searches = append(searches, []watchlist.FaceQuery{{Template: template, Model: d.space.Model(), K: nearestCount, MinScore: -1e30}})
	}
	return searches
}

// askGallery returns a pass that makes each probe's searches through the gallery's public Search. Every answer is compared with the
// brute force.
func (b *bench) askGallery(g *face.Gallery, t *truth, kind string, searches [][]watchlist.FaceQuery) pass {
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
		wrong, err := t.differences(kind, got)
		b.report.Answers += len(got)
		b.report.Differences += wrong
		return took, err
	}
}
