package matcher

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/watchlist"
)

// scanReferences answers a query as a gallery does. The references are sorted, best first.
func scanReferences(references []watchlist.FaceMatch, fq watchlist.FaceQuery) (matches []watchlist.FaceMatch, more bool) {
	for _, r := range references {
		isFound := slices.ContainsFunc(matches, func(m watchlist.FaceMatch) bool { return m.Entry == r.Entry })
		if !isFound && fq.Meets(r.Score, r.LowQuality) {
			matches = append(matches, r)
		}
	}
	return matches[:min(fq.K, len(matches))], len(matches) > fq.K
}

func TestNearestEntriesAnswerAsTheGalleryDoes(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	drawScore := func() float64 { return float64(rng.IntN(12)) / 10 }
	answered := 0
	for range 5000 {
		references := make([]watchlist.FaceMatch, rng.IntN(12))
		for i := range references {
			references[i] = watchlist.FaceMatch{Entry: id(rng.IntN(8)), Score: drawScore(), LowQuality: rng.IntN(3) == 0}
		}
		slices.SortFunc(references, func(a, b watchlist.FaceMatch) int { return cmp.Compare(b.Score, a.Score) })
		nearest := nearestEntries{minScore: drawScore()}
		nearest.matches, nearest.more = scanReferences(references, watchlist.FaceQuery{K: 4, MinScore: nearest.minScore})

		fq := watchlist.FaceQuery{K: 1 + rng.IntN(6), MinScore: drawScore(), LowQualityMin: drawScore()}
		got, more, ok := nearest.answerQuery(fq)
		if !ok {
			continue
		}
		answered++
		if want, wantMore := scanReferences(references, fq); !slices.Equal(got, want) || more != wantMore {
			t.Fatalf("%+v among %v: got %v, %v; want %v, %v", fq, references, got, more, want, wantMore)
		}
	}
	if answered < 2000 {
		t.Errorf("only %d queries were answered", answered)
	}
}

type scanCounter struct {
	Gallery
	scans int
}

func (g *scanCounter) Search(
	ctx context.Context, q watchlist.FaceQuery, filter func(watchlist.EntryID) bool,
) ([]watchlist.FaceMatch, bool, error) {
	g.scans++
	return g.Gallery.Search(ctx, q, filter)
}

func TestOneScanFindsNeighboursAndCandidates(t *testing.T) {
	counter := &scanCounter{}
	d := newPhotoDesk(t, func(c *Config) {
		c.Calibration = countedCalibration{c.Calibration}
		counter.Gallery = c.Gallery
		c.Gallery = counter
	})
	for i := range 400 {
		d.add(i+1, 0.3)
	}
	d.add(1000, 0.8)
	if lead := d.check("", "", goodPhoto); len(lead.Candidates) != 1 || counter.scans != 1 {
		t.Errorf("%d candidates after %d scans", len(lead.Candidates), counter.scans)
	}
}
