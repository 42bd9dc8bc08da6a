package upstream

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Photo fetches a piece of a photo of a partner's entry, and the size of the whole, from the
// first of the partner's nodes that gives it. Nothing of it is verified: the photo is good
// when its SHA-256 is the one that the entry's signed leaf names. The error wraps
// watchlist.ErrNotFound when the partner does not show it, or has none.
func Photo(ctx context.Context, p watchlist.PartnerCard, own watchlist.Border, e watchlist.EntryID, id watchlist.BlobID, offset int, opt PullOptions) (piece []byte, size int, err error) {
	if len(p.Addresses) == 0 {
		return nil, 0, fmt.Errorf("the partner has no address: photos come by courier: %w", watchlist.ErrNotFound)
	}
	opt.Idle = defaultIdle
	c, err := newClient(p, own, &opt)
	if err != nil {
		return nil, 0, err
	}
	defer c.close()
	var errs []error
	for range p.Addresses {
		b, err := c.fetch(ctx, fmt.Sprintf("photos/%s/%s?offset=%d", e, id, offset), 4+feed.PhotoPiece)
		if err == nil && len(b) > 4 {
			return b[4:], int(binary.BigEndian.Uint32(b)), nil
		}
		if saidWord(err, "no_file") {
			err = watchlist.ErrNotFound
		}
		errs = append(errs, err)
		c.next()
	}
	return nil, 0, errors.Join(append(errs, errors.New("no node of the partner gives the photo"))...)
}
