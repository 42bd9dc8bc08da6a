package search

import (
	"context"
	"runtime"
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
		defer runtime.KeepAlive(d)
		if err := b.compare(ctx, "dlib "+count(n), b.cal, bruteForce(d)); err != nil || n != b.Large {
			return err
		}
		return b.underLoad(ctx, d)
	}
}
