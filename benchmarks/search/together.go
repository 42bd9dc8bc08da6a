package search

import (
	"context"
	"fmt"

	"vigie/index/face"
)

// How many callers wait for an answer at any time: the batch that the goal speaks of, and as many
// as one pass of the gallery takes.
const goalClients, mostClients = 8, 16

// togetherName is the gallery with so many.
func togetherName(clients int) string { return fmt.Sprintf("gallery, %d clients", clients) }

// The contenders that answer many queries at once.
const (
	gemmName  = "blocked GEMM"
	eightName = "flat, 8 queries a pass"
	sgemmName = "OpenBLAS sgemm"
	faissMany = "FAISS flat, 256 at once (Debian, GEMM)"
)

// together measures the time per query when many are waiting, against scans that
// multiply blocks of rows and queries.
func (b *bench) together(ctx context.Context, d *data, t *truth, all *galleries) error {
	tau := 0.6
	c := comparison{name: fmt.Sprintf("raw %s tau %g, many at once", count(d.n), tau), data: d, truth: t, k: 10, tau: &tau}
	c.queries = b.Batch
	return b.each(ctx, c, []int{1, 2}, func(c *comparison) []side {
		sides := []side{c.manySide(all.on(c.threads), goalClients), c.manySide(all.on(c.threads), mostClients), c.gemmSide(), c.eightSide()}
		if b.peers != nil {
			sides = append(sides, c.peerSide(b.peers, "sgemm", sgemmName, 0, b.Batch), c.peerSide(b.peers, "faiss", faissMany, 0, b.Batch))
		}
		return sides
	})
}

// manySide is the gallery asked by several clients, each with one query at a
// time.
func (c *comparison) manySide(g *face.Gallery, clients int) side {
	return c.ours(g, togetherName(clients), bestKernel(), clients)
}
