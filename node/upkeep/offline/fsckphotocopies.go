package offline

import (
	"context"
	"time"

	"vigie/node/feed/upstream"
)

// checkPhotoCopies opens an edge post's small copies of the listed photos.
func (c *checker) checkPhotoCopies(ctx context.Context) error {
	begin := time.Now()
	store := &upstream.PhotoStore{Dir: c.paths.PhotoCopies(), Sealer: c.nodeKey}
	keys, others, err := store.List()
	if err != nil || len(keys)+len(others) == 0 {
		return err
	}
	damaged := 0
	for i, k := range keys {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if _, err := store.Read(k); err != nil {
			damaged++
		}
		c.step("photo-copies", i+1, len(keys))
	}
	if damaged > 0 {
		c.rep.AddCount(CopyDamaged, c.rel(store.Dir), 0, damaged, "of %d", len(keys))
	}
	if len(others) > 0 {
		c.rep.AddCount(Leftover, c.rel(store.Dir), 0, len(others), "of an interrupted write")
	}
	c.rep.part("photo-copies", len(keys), "files", begin)
	return nil
}
