package upstream

import (
	"context"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// photosBack gives the origin the photos that its disks have lost, though not its entries, and
// that were looked at here.
func (f *follower) photosBack(ctx context.Context) error {
	if !f.lost || f.photo == nil || time.Since(f.gave) < f.every {
		return nil
	}
	if k, err := f.in.kept(); err != nil || !k.agrees() {
		return err
	}
	f.gave = time.Now()
	given := 0
	for after := watchlist.EntryID(""); ; {
		a, err := f.get(ctx, maxSmall, "lost?after=%s", after)
		if err != nil {
			return err
		}
		list, err := feed.DecodeLostPhotos(a.body)
		if err != nil {
			return err
		}
		if len(list) == 0 {
			break
		}
		if err := f.give(ctx, list, &given); err != nil {
			return err
		}
		if last := list[len(list)-1].Record; last > after {
			after = last
			continue
		}
		return &feed.Rejection{Reason: feed.Malformed, Detail: "order of lost photos"}
	}
	if given > 0 {
		f.log.Info("the origin had lost photos, and has them back from here", "event", "feed_photos_back", "photos", given)
	}
	return nil
}

// give sends the origin those of its photos that are here, and counts them.
func (f *follower) give(ctx context.Context, list []feed.LostPhoto, given *int) error {
	for _, l := range list {
		sent, err := f.photoBack(ctx, l)
		if err != nil {
			return err
		}
		if sent {
			*given++
		}
	}
	return nil
}
