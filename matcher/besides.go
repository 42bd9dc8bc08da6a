package matcher

import (
	"context"
	"fmt"

	"vigie/watchlist"
)

// besidesAtOnce is how many entries of Probe.Besides are in memory at a time.
const besidesAtOnce = 500

// besides compares the probe with the entries that no search finds, by the same rules. One
// that was active until a moment ago may have been found all the same.
func (q *query) besides(ctx context.Context, hits map[watchlist.EntryID]*faceHit) (out []*scored, err error) {
	if q.probe.Besides == nil {
		return nil, nil
	}
	part := make([]*suspect, 0, besidesAtOnce)
	compare := func() error {
		if err := q.compareFaces(ctx, part); err != nil {
			return err
		}
		found, err := q.admit(ctx, part, hits)
		out, part = append(out, found...), part[:0]
		return err
	}
	for e, err := range q.probe.Besides {
		if err != nil {
			return nil, fmt.Errorf("match: read what no search finds: %w", err)
		}
		if _, found := hits[e.ID]; found {
			continue
		}
		if part = append(part, &suspect{entry: q.load.seenAs(e), unindexed: true}); len(part) == besidesAtOnce {
			if err := compare(); err != nil {
				return nil, err
			}
		}
	}
	return out, compare()
}
