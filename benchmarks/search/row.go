package search

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"
)

// Row is what one contender needed in one comparison.
type Row struct {
	// Name is the comparison that the row belongs to.
	Name      string `json:"name"`
	Contender string `json:"contender"`
	// Millis is the mean time of a query, in the median pass.
	Millis float64 `json:"ms"`
}

// pass runs the first queries of a comparison, and returns how long they took together.
type pass func(ctx context.Context, queries int) (time.Duration, error)

// side is one contender of a comparison.
type side struct {
	name string
	pass pass
}

// contest lets the sides take turns: one pass each that isn't counted, of a few
// queries, then the given number of passes over all queries. It runs on one processor,
// and returns each side's milliseconds per query in its median pass.
func contest(ctx context.Context, passes, queries int, sides []side) (millis []float64, _ error) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	runtime.GC() // what earlier steps left is not this one's to pay
	took := make([][]float64, len(sides))
	for p := range passes + 1 {
		for i, s := range sides {
			asked := queries
			if p == 0 {
				asked = min(queries, 4)
			}
			d, err := s.pass(ctx, asked)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", s.name, err)
			}
			if p > 0 {
				took[i] = append(took[i], 1000*d.Seconds()/float64(asked))
			}
		}
	}
	for _, times := range took {
		millis = append(millis, median(times))
	}
	return millis, nil
}

// median of values, which stay as they are; of an even number, the mean of the
// two in the middle.
func median(values []float64) float64 {
	s := slices.Sorted(slices.Values(values))
	return (s[(len(s)-1)/2] + s[len(s)/2]) / 2
}
