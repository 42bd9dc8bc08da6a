package matcher

import (
	"context"
	"math"
	"slices"

	"vigie/watchlist"
)

// Some faces resemble many others: those of a population that the calibration hardly saw, and those behind sunglasses.
// At one threshold for all, they would take most of the false alerts. So a search looks at how well the probe scores
// against its neighbours on the list, who are strangers, and moves its thresholds where that score differs from
// the calibration's. The lead and the audit record state the moved thresholds, and scores stay as they are, so a
// replay needs none of the neighbours.

const (
	// leastNormalisedSize is the number of templates from which the neighbours say enough about a face.
	leastNormalisedSize = 300
	// neighbourRank is the rank of the neighbour whose score counts.
	neighbourRank = 8
	// deepestNeighbour bounds how many entries above the threshold a search for the neighbours passes over.
	deepestNeighbour = 512
	// lowestShift and highestShift bound how far a threshold moves.
	lowestShift  = -0.1
	highestShift = 0.12
	// loweringFactor is how much further a threshold falls than the neighbour's score. The best strangers of a face with
	// few neighbours lie further below the calibration's than its neighbours do (docs/benchmarks/faces.md).
	loweringFactor = 1.75
)

// countedThresholds is a Calibration that knows the scores of strangers as they were counted, without a safety margin.
// Under any other, thresholds do not move.
type countedThresholds interface {
	CountedThreshold(fmr float64) float64
}

// normalisePoints sets the operating points for the query's probes. Of several probes, the one that needs the highest
// threshold counts, but a poor photo never moves the threshold of a good one.
func (q *query) normalisePoints(ctx context.Context, asOf uint64, filter func(watchlist.EntryID) bool) error {
	q.shifts = map[int]float64{}
	q.points = q.operatingPoints()
	for i, p := range q.probes {
		q.probes[i].nearest = map[int]*nearestEntries{}
		if q.hasGoodPhoto() && q.isPoor(p.first) {
			continue
		}
		err := q.eachSpace(p, func(at int, _ Gallery, fq watchlist.FaceQuery) error {
			fq.AsOf = asOf
			shift, nearest, err := q.spaces[at].measureShift(ctx, fq, filter)
			q.probes[i].nearest[at] = nearest
			if earlier, ok := q.shifts[at]; !ok || shift > earlier {
				q.shifts[at] = shift
			}
			return err
		})
		if err != nil {
			return q.sampleError(p.first, err)
		}
	}
	q.shiftPoints(q.points, lowestShift)
	return nil
}

// shiftPoints moves the thresholds of each space's operating point by the query's shift, or by least if that is higher.
func (q *query) shiftPoints(points []watchlist.OperatingPoint, least float64) {
	for at, shift := range q.shifts {
		shift = max(shift, least)
		points[at].Threshold = min(points[at].Threshold+shift, 1)
		points[at].LowQualityThreshold = min(points[at].LowQualityThreshold+shift, 1)
	}
}

// measureShift gives the distance by which the threshold of a face query must move, and the entries that it went by, if any.
func (s space) measureShift(
	ctx context.Context, fq watchlist.FaceQuery, filter func(watchlist.EntryID) bool,
) (shift float64, nearest *nearestEntries, err error) {
	counted, ok := s.calibration.(countedThresholds)
	size := s.gallery.Size()
	if !ok || size < leastNormalisedSize {
		return 0, nil, nil
	}
	threshold := fq.MinScore
	expected := counted.CountedThreshold(neighbourRank / float64(size))
	fq.MinScore, fq.LowQualityMin = expected+lowestShift/loweringFactor, 0
	// A deep search is slow, so the first leaves room for only two entries of the traveller himself.
	for fq.K = neighbourRank + 2; fq.K <= deepestNeighbour; fq.K *= 7 {
		matches, more, err := s.gallery.Search(ctx, fq, filter)
		if err != nil {
			return 0, nil, err
		}
		nearest = &nearestEntries{matches: slices.Clone(matches), minScore: fq.MinScore, more: more}
		// An entry above the threshold may be the traveller, who must not hide behind his own entries.
		neighbours := slices.DeleteFunc(matches, func(m watchlist.FaceMatch) bool { return m.Score >= threshold })
		if len(neighbours) >= neighbourRank {
			return computeShift(neighbours[neighbourRank-1].Score - expected), nearest, nil
		}
		if !more {
			return lowestShift, nearest, nil
		}
	}
	return highestShift, nearest, nil
}

// computeShift turns the excess of a neighbour's score into a shift. It rounds to hundredths, so that a lead does not tell
// the score of an entry that it does not show.
func computeShift(excess float64) float64 {
	if excess < 0 {
		excess *= loweringFactor
	}
	return min(math.Round(excess*100)/100, highestShift)
}
