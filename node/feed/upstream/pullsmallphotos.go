package upstream

import (
	"context"
	"fmt"

	"vigie/watchlist"
)

// maxSmallPhoto is the most bytes that an edge post takes as the small copy of a photo.
const maxSmallPhoto = 15_000

// SmallPhotos fetches small copies of listed photos from an edge post's home, over one connection. It is for one goroutine.
type SmallPhotos struct{ c *client }

// OpenSmallPhotos prepares that connection. The caller closes it.
func (p *Puller) OpenSmallPhotos(h *watchlist.Home) (SmallPhotos, error) {
	c, err := homeClient(p.preferLinked(*h), &p.opt)
	return SmallPhotos{c}, err
}

// Fetch returns one copy, or watchlist.ErrNotFound if the home can't make it now.
func (s SmallPhotos) Fetch(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	photo, err := s.c.fetch(ctx, fmt.Sprintf("small/%s/%s", e, id), maxSmallPhoto)
	if saidWord(err, "no_file") {
		return nil, watchlist.ErrNotFound
	}
	return photo, err
}

// Close ends the connection.
func (s SmallPhotos) Close() { s.c.close() }
