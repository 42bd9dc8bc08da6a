package search

import (
	"context"
)

// targetFPIR is the product's share of non-mated searches that may return
// somebody.
const targetFPIR = 0.01

// searchDlib returns the step that compares on n drawn templates of dlib alone. The large gallery is also searched while entries
// come in.
func (b *bench) searchDlib(n int) func(context.Context) error {
	return func(ctx context.Context) error {
		d, err := draw(b.cal, "dlib", b.fitted, 13, n, b.Queries)
		if err != nil {
			return err
		}
		all, err := d.buildAll(n == b.Large, bestKernel())
		if err != nil {
			return err
		}
		defer all.close()
		c := comparison{name: "dlib " + count(n), data: d, truth: bruteForce(d), k: 10}
		c.asked, err = recordSearches(ctx, all.on(1), b.cal, d)
		if err != nil {
			return err
		}
		if err := b.each(ctx, c, all.sides); err != nil || n != b.Large {
			return err
		}
		b.memory(d, all)
		return b.underLoad(ctx, d, all.on(2))
	}
}
