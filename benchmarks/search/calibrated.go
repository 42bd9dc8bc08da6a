package search

import (
	"context"
)

// targetFPIR is the product's share of non-mated searches that may return
// somebody.
const targetFPIR = 0.01

func (b *bench) calibratedMedium(ctx context.Context) error {
	return b.calibratedAt(ctx, b.Medium)
}

func (b *bench) calibratedLarge(ctx context.Context) error {
	return b.calibratedAt(ctx, b.Large)
}

// calibratedAt compares on drawn templates of dlib alone. The large gallery is also searched while entries come in.
func (b *bench) calibratedAt(ctx context.Context, n int) error {
	d, all, err := drawGalleries(b.cal, "dlib", b.fitted, 13, n, b.Queries, n == b.Large, bestKernel())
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
	return b.writing(ctx, d, all.on(2))
}
